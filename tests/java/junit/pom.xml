<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>kraftbed.java</groupId><artifactId>all</artifactId><version>1</version></parent>
  <artifactId>junit</artifactId>

  <dependencies>
    <dependency><groupId>kraftbed.java</groupId><artifactId>native-libraries</artifactId><version>1</version></dependency>
    <dependency>
      <groupId>kraftbed</groupId><artifactId>junit</artifactId><version>1</version>
      <type>pom</type><scope>provided</scope>
    </dependency>
  </dependencies>

  <build>
    <sourceDirectory>${src}/kits/junit/java</sourceDirectory>
  </build>
</project>
