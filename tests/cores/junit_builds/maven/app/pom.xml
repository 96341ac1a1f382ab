<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>example</groupId><artifactId>depot</artifactId><version>1-SNAPSHOT</version></parent>
  <artifactId>app</artifactId>

  <dependencies>
    <dependency><groupId>example</groupId><artifactId>base</artifactId><version>1-SNAPSHOT</version></dependency>
    <dependency>
      <groupId>example</groupId><artifactId>base</artifactId><version>1-SNAPSHOT</version>
      <type>test-jar</type><scope>test</scope>
    </dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>1.7.36</version></dependency>
  </dependencies>

  <build><plugins>
    <plugin>
      <groupId>org.jacoco</groupId><artifactId>jacoco-maven-plugin</artifactId><version>0.8.14</version>
      <executions><execution><goals><goal>prepare-agent</goal></goals></execution></executions>
    </plugin>
    <plugin>
      <artifactId>maven-surefire-plugin</artifactId>
      <configuration>
        <argLine>
          @{argLine} -Xmx64m -XX:+UseG1GC -Djava.security.manager=allow
          --add-opens java.base/java.util=ALL-UNNAMED -Ddepot.quoted="two words"
        </argLine>
        <systemPropertiesFile>tests.properties</systemPropertiesFile>
        <environmentVariables>
          <DEPOT_TOKEN>it's hush-hush</DEPOT_TOKEN><depot.dotted>yes</depot.dotted>
        </environmentVariables>
        <workingDirectory>extra</workingDirectory>
        <additionalClasspathElements><element>extra</element></additionalClasspathElements>
        <classpathDependencyExcludes><exclude>org.slf4j:*</exclude></classpathDependencyExcludes>
        <properties>
          <configurationParameters>junit.jupiter.testinstance.lifecycle.default = per_class</configurationParameters>
        </properties>
      </configuration>
      <executions>
        <execution>
          <id>default-test</id>
          <configuration><excludes><exclude>**/Lenient*</exclude></excludes></configuration>
        </execution>
        <execution>
          <id>lenient</id><goals><goal>test</goal></goals>
          <configuration><test>LenientTest</test><enableAssertions>false</enableAssertions></configuration>
        </execution>
      </executions>
    </plugin>
  </plugins></build>
</project>
