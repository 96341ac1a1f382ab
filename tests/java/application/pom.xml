<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>kraftbed.java</groupId><artifactId>all</artifactId><version>1</version></parent>
  <artifactId>application</artifactId>

  <dependencies>
    <dependency><groupId>kraftbed.java</groupId><artifactId>native-libraries</artifactId><version>1</version></dependency>
    <dependency><groupId>kraftbed.java</groupId><artifactId>kafka-common</artifactId><version>1</version></dependency>
    <dependency>
      <groupId>kraftbed</groupId><artifactId>kafka-server</artifactId><version>1</version>
      <type>pom</type><scope>provided</scope>
    </dependency>
  </dependencies>

  <build>
    <sourceDirectory>${src}/kits/application/api</sourceDirectory>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId><artifactId>build-helper-maven-plugin</artifactId>
        <configuration>
          <sources>
            <source>${src}/kits/application/simulated</source>
            <source>${src}/kits/application/postgres</source>
          </sources>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
