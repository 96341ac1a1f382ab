<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>kraftbed.java</groupId><artifactId>all</artifactId><version>1</version></parent>
  <artifactId>jvm-runtime</artifactId>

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
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
