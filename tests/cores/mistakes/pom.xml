<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>kraftbed</groupId>
  <artifactId>mistakes</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <description>The library with which the linter compiles Mistake.java.</description>

  <dependencies>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>4.3.1</version></dependency>
  </dependencies>
</project>
