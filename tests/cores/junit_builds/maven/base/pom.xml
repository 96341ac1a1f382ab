<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>example</groupId><artifactId>depot</artifactId><version>1-SNAPSHOT</version></parent>
  <artifactId>base</artifactId>
  <build><directory>out</directory></build>
</project>
