<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <!-- As a module, the core's own POM would compile into src/. As the parent, it gives only libraries and options. -->
  <parent>
    <groupId>kraftbed</groupId><artifactId>kafka-core</artifactId><version>1</version>
    <relativePath>../../../src/cores/kafka</relativePath>
  </parent>
  <groupId>kraftbed.java</groupId>
  <artifactId>kafka</artifactId>

  <properties>
    <src>${project.basedir}/../../../src</src>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><version>5.13.1</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <directory>${project.basedir}/../../../target/java/kafka</directory>
    <sourceDirectory>${src}/cores/kafka/java</sourceDirectory>
    <plugins>
      <plugin><artifactId>maven-resources-plugin</artifactId><version>3.3.1</version></plugin>
      <plugin><artifactId>maven-surefire-plugin</artifactId><version>3.5.2</version></plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <!-- The parent's execution would compile everything a second time. -->
        <executions><execution><id>default</id><phase>none</phase></execution></executions>
      </plugin>
    </plugins>
  </build>
</project>
