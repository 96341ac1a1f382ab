<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>kraftbed.java</groupId><artifactId>all</artifactId><version>1</version></parent>
  <artifactId>jvm-kit</artifactId>

  <dependencies>
    <dependency><groupId>kraftbed.java</groupId><artifactId>jvm-runtime</artifactId><version>1</version></dependency>
  </dependencies>

  <build>
    <sourceDirectory>${src}/kits/jvm-kit/api</sourceDirectory>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId><artifactId>build-helper-maven-plugin</artifactId>
        <configuration>
          <sources>
            <source>${src}/kits/jvm-kit/artifact</source>
            <source>${src}/kits/jvm-kit/host</source>
            <source>${src}/kits/jvm-kit/protocol</source>
            <source>${src}/kits/jvm-kit/tools</source>
          </sources>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
