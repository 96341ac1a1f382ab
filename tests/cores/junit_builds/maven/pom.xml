<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>example</groupId><artifactId>depot</artifactId><version>1-SNAPSHOT</version>
  <packaging>pom</packaging>
  <description>A reactor whose tests pass only with the settings of the build.</description>

  <modules><module>./base/</module><module>group/pom.xml</module><module>resting</module></modules>
  <profiles>
    <profile><id>more</id><modules><module>optional</module></modules></profile>
  </profiles>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-api</artifactId><version>5.13.1</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build><pluginManagement><plugins>
    <plugin><artifactId>maven-compiler-plugin</artifactId><version>3.13.0</version></plugin>
    <plugin>
      <artifactId>maven-surefire-plugin</artifactId><version>3.5.2</version>
      <configuration>
        <rerunFailingTestsCount>2</rerunFailingTestsCount>
        <systemPropertyVariables><depot.parent>inherited</depot.parent></systemPropertyVariables>
      </configuration>
    </plugin>
  </plugins></pluginManagement><plugins>
    <!-- This check would refuse the results of an earlier sweep. -->
    <plugin>
      <groupId>org.apache.rat</groupId><artifactId>apache-rat-plugin</artifactId><version>0.16.1</version>
      <inherited>false</inherited>
      <executions><execution><phase>validate</phase><goals><goal>check</goal></goals></execution></executions>
      <configuration><includes><include>sim-results/**</include></includes></configuration>
    </plugin>
  </plugins></build>
</project>
