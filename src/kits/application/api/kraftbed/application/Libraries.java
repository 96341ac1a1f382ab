package kraftbed.application;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The code that the processes of one test run: the tests' class path, executable jars, and PostgreSQL. */
record Libraries(List<ExecutableJar> jars, boolean hasPostgres) {
    static Libraries of(Testbed bed) {
        return new Libraries(bed.programs().map(it -> it.jar).filter(Objects::nonNull).distinct().toList(),
            bed.hasPostgres());
    }

    /** The folder of the core. Tests with equal libraries share one. */
    Path folderIn(Path build) {
        return build.resolve(Stream.concat(jars.stream().map(jar -> "jar-" + Application.hostOf(jar.name())),
            servers()).collect(Collectors.joining("-")));
    }

    /** The file in which kraftbed describes the installed PostgreSQL. Its first line names the server's build. */
    Path postgresIn(Path build) {
        return folderIn(build).resolve("postgres.txt");
    }

    /** A sentence about the database, behind a line break; empty without one. */
    String databaseInWords(Path build) throws IOException {
        return hasPostgres ? "\nthe database is " + Files.readAllLines(postgresIn(build)).get(0) : "";
    }

    /** Writes the class path to the file {@code list}, and returns kraftbed's arguments that build the core. */
    List<String> prepareBuild(Path build, Path list) throws IOException {
        Stream<String> ofJars = ExecutableJar.unpack(jars, build.resolve("unpacked")).stream().map(Path::toString);
        Files.write(list, Stream.concat(ofJars, Stream.of(System.getProperty("java.class.path"))).toList());
        return Stream.concat(Stream.of("core", "application", "@" + list, folderIn(build).toString()),
            servers().map("--"::concat)).toList();
    }

    private Stream<String> servers() {
        return Stream.ofNullable(hasPostgres ? "postgres" : null);
    }
}
