<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>kraftbed</groupId>
  <artifactId>junit-builds</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <description>The extension is compiled against this old Maven, and runs in the project's own Maven.</description>

  <dependencies>
    <dependency>
      <groupId>org.apache.maven</groupId><artifactId>maven-core</artifactId><version>3.6.3</version>
    </dependency>
  </dependencies>
</project>
