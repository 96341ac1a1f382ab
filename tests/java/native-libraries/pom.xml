<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>kraftbed.java</groupId><artifactId>all</artifactId><version>1</version></parent>
  <artifactId>native-libraries</artifactId>

  <dependencies>
    <dependency><groupId>kraftbed.java</groupId><artifactId>jvm-kit</artifactId><version>1</version></dependency>
  </dependencies>

  <build>
    <sourceDirectory>${src}/kits/native-libraries/java</sourceDirectory>
  </build>
</project>
