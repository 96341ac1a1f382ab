<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>kraftbed</groupId>
  <artifactId>kraftbed-kit</artifactId>
  <version>KIT_VERSION</version>
  <description>Connects a server on the JVM to the simulator kraftbed.</description>
</project>
