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
    <!-- The packages of the server, with commas. Threads switch inside them, and each node has their statics. -->
    <kraftbed.packages>example</kraftbed.packages>

    <kraftbed.kit>${project.basedir}/../jvm-kit</kraftbed.kit>
    <maven.compiler.release>17</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
  </properties>

  <dependencies>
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
        <artifactId>build-helper-maven-plugin</artifactId>
        <version>3.6.0</version>
        <executions>
          <execution>
            <id>kit-api</id>
            <goals>
              <goal>add-source</goal>
            </goals>
            <configuration>
              <sources>
                <source>${kraftbed.kit}/api</source>
              </sources>
            </configuration>
          </execution>
        </executions>
      </plugin>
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
              <executable>sh</executable>
              <classpathScope>runtime</classpathScope>
              <arguments>
                <argument>${kraftbed.kit}/build.sh</argument>
                <argument>--main</argument>
                <argument>${kraftbed.main}</argument>
                <argument>--packages</argument>
                <argument>${kraftbed.packages}</argument>
                <argument>--class-path</argument>
                <classpath/>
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
