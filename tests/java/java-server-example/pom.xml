<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>kraftbed.java</groupId><artifactId>all</artifactId><version>1</version></parent>
  <artifactId>java-server-example</artifactId>

  <properties>
    <!-- The example's tests start simulations, so this module only compiles them. -->
    <skipTests>true</skipTests>
  </properties>

  <dependencies>
    <dependency><groupId>kraftbed.java</groupId><artifactId>jvm-kit</artifactId><version>1</version></dependency>
  </dependencies>

  <build>
    <sourceDirectory>${src}/kits/java-server-example/src/main/java</sourceDirectory>
    <testSourceDirectory>${src}/kits/java-server-example/src/test/java</testSourceDirectory>
  </build>
</project>
