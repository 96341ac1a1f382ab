<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>kraftbed.java</groupId><artifactId>all</artifactId><version>1</version></parent>
  <artifactId>kafka-common</artifactId>

  <dependencies>
    <dependency><groupId>kraftbed.java</groupId><artifactId>jvm-kit</artifactId><version>1</version></dependency>
    <!-- The oldest release that an application may have. -->
    <dependency>
      <groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>3.0.0</version>
      <scope>provided</scope>
    </dependency>
  </dependencies>

  <build>
    <sourceDirectory>${src}/kits/kafka-common/java</sourceDirectory>
  </build>
</project>
