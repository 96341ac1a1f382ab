<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>kraftbed</groupId>
  <artifactId>kraftbed-application</artifactId>
  <version>KIT_VERSION</version>
  <description>Tests a Kafka application under faults, in the simulator kraftbed.</description>

  <!-- The oldest versions that fit. Each project brings its own. -->
  <dependencies>
    <dependency>
      <groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>3.0.0</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-api</artifactId><version>5.8.2</version>
      <scope>provided</scope>
    </dependency>
  </dependencies>
</project>
