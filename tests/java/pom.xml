<!--
  Opens the Java of the kits and adapters in an IDE, and runs its unit tests. It needs JDK 25:

    JAVA_HOME=$(sh src/kits/jvm-kit/build.sh jdk) mvn -f tests/java test

  Each module takes its sources from src/, and has its tests in src/test/java. kraftbed itself builds without these POMs.
-->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>kraftbed.java</groupId>
  <artifactId>all</artifactId>
  <version>1</version>
  <packaging>pom</packaging>

  <modules>
    <!-- Lists of libraries. With the scope `provided`, the compiler also sees those that they need only to run. -->
    <module>../../src/cores/kafka-server</module>
    <module>../../src/kits/junit</module>

    <module>jvm-runtime</module>
    <module>jvm-kit</module>
    <module>native-libraries</module>
    <module>kafka-common</module>
    <module>junit</module>
    <module>kafka-server</module>
    <module>kafka</module>
    <module>application</module>
    <module>application-example</module>
    <module>java-server-example</module>
  </modules>

  <properties>
    <src>${project.basedir}/../../../src</src>
    <!-- `release` would hide the JDK's internal packages. -->
    <maven.compiler.source>25</maven.compiler.source>
    <maven.compiler.target>25</maven.compiler.target>
    <maven.compiler.proc>none</maven.compiler.proc>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <argLine>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC</argLine>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><version>5.13.1</version>
      <scope>provided</scope>
    </dependency>
  </dependencies>

  <build>
    <directory>${project.basedir}/../../../target/java/${project.artifactId}</directory>
    <pluginManagement>
      <plugins>
        <plugin><artifactId>maven-resources-plugin</artifactId><version>3.3.1</version></plugin>
        <plugin><artifactId>maven-compiler-plugin</artifactId><version>3.13.0</version></plugin>
        <plugin><artifactId>maven-surefire-plugin</artifactId><version>3.5.2</version></plugin>
        <!-- For a module with more than one folder of sources. -->
        <plugin>
          <groupId>org.codehaus.mojo</groupId><artifactId>build-helper-maven-plugin</artifactId><version>3.6.0</version>
          <executions><execution><goals><goal>add-source</goal></goals></execution></executions>
        </plugin>
      </plugins>
    </pluginManagement>
  </build>
</project>
