package kraftbed.application;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The code that the processes of one test run: the tests' class path, executable jars, and the SQL server. */
record Libraries(List<ExecutableJar> jars, boolean hasSql) {
    static Libraries of(Testbed bed) {
        return new Libraries(bed.programs().map(it -> it.jar).filter(Objects::nonNull).distinct().toList(),
            bed.dependencies.stream().anyMatch(SqlDatabase.class::isInstance));
    }

    /** The folder of the core. Tests with equal libraries share one. */
    Path folderIn(Path build) {
        return build.resolve(Stream.concat(jars.stream().map(jar -> "jar-" + Application.hostOf(jar.name())),
            Stream.ofNullable(hasSql ? "sql" : null)).collect(Collectors.joining("-")));
    }

    /** Writes the class path to the file {@code list}, and returns kraftbed's arguments that build the core. */
    List<String> prepareBuild(Path build, Path list) throws IOException {
        Stream<String> ofJars = ExecutableJar.unpack(jars, build.resolve("unpacked")).stream().map(Path::toString);
        Files.write(list, Stream.concat(ofJars, Stream.of(System.getProperty("java.class.path"))).toList());
        return Stream.concat(Stream.of("core", "application", "@" + list, folderIn(build).toString()),
            Stream.ofNullable(hasSql ? "--sql" : null)).toList();
    }
}
