<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>kraftbed</groupId>
  <artifactId>application-sql</artifactId>
  <version>1</version>
  <packaging>pom</packaging>

  <!-- The classes of this folder wrap internal methods of this release. -->
  <dependencies>
    <dependency><groupId>com.h2database</groupId><artifactId>h2</artifactId><version>2.3.232</version></dependency>
  </dependencies>
</project>
