<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>kraftbed.java</groupId><artifactId>all</artifactId><version>1</version></parent>
  <artifactId>kafka-server</artifactId>

  <dependencies>
    <dependency><groupId>kraftbed.java</groupId><artifactId>kafka-common</artifactId><version>1</version></dependency>
    <dependency>
      <groupId>kraftbed</groupId><artifactId>kafka-server</artifactId><version>1</version>
      <type>pom</type><scope>provided</scope>
    </dependency>
  </dependencies>

  <build>
    <sourceDirectory>${src}/cores/kafka-server/java</sourceDirectory>
  </build>
</project>
