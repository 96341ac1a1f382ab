<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>example</groupId>
  <artifactId>limits</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <description>Tests that do what ordinary tests of libraries do, and tests that meet a limit of the simulator.</description>
  <modules><module>app</module></modules>
</project>
