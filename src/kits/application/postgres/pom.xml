<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>kraftbed</groupId>
  <artifactId>application-postgres</artifactId>
  <version>1</version>
  <packaging>pom</packaging>

  <!-- The driver for a project that has none. -->
  <dependencies>
    <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><version>42.7.4</version></dependency>
  </dependencies>
</project>
