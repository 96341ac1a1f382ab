<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>kraftbed.java</groupId><artifactId>all</artifactId><version>1</version></parent>
  <artifactId>application-example</artifactId>

  <properties>
    <!-- The example's tests start simulations, so this module only compiles them. -->
    <skipTests>true</skipTests>
  </properties>

  <dependencies>
    <dependency><groupId>kraftbed.java</groupId><artifactId>application</artifactId><version>1</version></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-streams</artifactId><version>4.3.1</version></dependency>
  </dependencies>

  <build>
    <sourceDirectory>${src}/kits/application-example/src/main/java</sourceDirectory>
    <testSourceDirectory>${src}/kits/application-example/src/test/java</testSourceDirectory>
  </build>
</project>
