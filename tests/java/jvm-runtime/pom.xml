<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>kraftbed.java</groupId><artifactId>all</artifactId><version>1</version></parent>
  <artifactId>jvm-runtime</artifactId>

  <properties>
    <!-- The classes that only work inside the JDK's own packages. -->
    <patch>${project.build.directory}/java.base</patch>
  </properties>

  <build>
    <sourceDirectory>${src}/kits/jvm-kit/runtime</sourceDirectory>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <!-- The sources are a part of java.base. Tests and other modules find the classes on their class path. -->
          <execution>
            <id>default-compile</id>
            <configuration>
              <compilerArgs>
                <arg>--patch-module</arg><arg>java.base=${project.build.sourceDirectory}</arg>
                <arg>-XDstringConcat=inline</arg>
              </compilerArgs>
            </configuration>
          </execution>
          <execution>
            <id>default-testCompile</id>
            <configuration>
              <compilerArgs>
                <arg>--patch-module=java.base=${patch}</arg>
                <arg>--add-exports=java.base/sun.nio.fs=ALL-UNNAMED</arg>
              </compilerArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-resources-plugin</artifactId>
        <executions>
          <execution>
            <id>patch</id><phase>process-classes</phase><goals><goal>copy-resources</goal></goals>
            <configuration>
              <outputDirectory>${patch}</outputDirectory>
              <resources>
                <resource>
                  <directory>${project.build.outputDirectory}</directory>
                  <excludes><exclude>kraftbed/**</exclude></excludes>
                </resource>
              </resources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- The JDK is not rewritten, so the tests call the hooks themselves. -->
          <argLine>
            @{argLine} "--patch-module=java.base=${patch}" --enable-native-access=ALL-UNNAMED
            --add-opens=java.base/java.lang=ALL-UNNAMED --add-exports=java.base/sun.nio.fs=ALL-UNNAMED
            --add-exports=java.base/jdk.internal.misc=ALL-UNNAMED --add-exports=java.base/jdk.internal.ref=ALL-UNNAMED
            --add-exports=java.base/jdk.internal.vm=ALL-UNNAMED
          </argLine>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
