<?xml version="1.0" encoding="UTF-8"?>
<!-- `mvn -q process-classes` writes the script target/kraftbed/core, and `mvn test` sweeps it. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>example</groupId>
  <artifactId>java-server-example</artifactId>
  <version>1</version>

  <properties>
    <!-- The class whose `main` calls Core.serve. -->
    <kraftbed.main>example.Adapter</kraftbed.main>
    <!-- Optional: the packages in which threads switch at locks and atomic operations, with commas. Empty means all. -->
    <kraftbed.packages></kraftbed.packages>

    <maven.compiler.release>17</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
  </properties>

  <repositories>
    <repository>
      <id>kraftbed</id>
      <url>${project.baseUri}../kit-repository</url>
    </repository>
  </repositories>

  <dependencies>
    <dependency>
      <groupId>kraftbed</groupId>
      <artifactId>kraftbed-kit</artifactId>
      <version>KIT_VERSION</version>
    </dependency>
    <!-- The core has each dependency that is not only for tests. -->
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <version>5.11.4</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <version>3.5.0</version>
        <executions>
          <execution>
            <id>core</id>
            <phase>process-classes</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${java.home}/bin/java</executable>
              <classpathScope>runtime</classpathScope>
              <arguments>
                <argument>-classpath</argument>
                <classpath/>
                <argument>kraftbed.kit.build.BuildCore</argument>
                <argument>--main</argument>
                <argument>${kraftbed.main}</argument>
                <argument>--packages=${kraftbed.packages}</argument>
                <argument>--output</argument>
                <argument>${project.build.directory}/kraftbed</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-resources-plugin</artifactId>
        <version>3.3.1</version>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.13.0</version>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.5.2</version>
      </plugin>
    </plugins>
  </build>
</project>
