package kraftbed.application;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The code that the processes of one test run: the tests' class path, executable jars, and the SQL servers. */
record Libraries(List<ExecutableJar> jars, boolean hasH2, boolean hasPostgres) {
    static Libraries of(Testbed bed) {
        return new Libraries(bed.programs().map(it -> it.jar).filter(Objects::nonNull).distinct().toList(),
            bed.has(SqlDatabase.Engine.H2), bed.has(SqlDatabase.Engine.POSTGRES));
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

    /** A sentence for each kind of database that the runs have had, behind a line break. */
    String databasesInWords(Path build) throws IOException {
        String ofH2 = "\nthe database is H2, which differs from PostgreSQL; bed.postgres gives a test the real one";
        String ofPostgres = hasPostgres ? "\nthe database is " + Files.readAllLines(postgresIn(build)).get(0) : "";
        return ofPostgres + (hasH2 ? ofH2 : "");
    }

    /** Writes the class path to the file {@code list}, and returns kraftbed's arguments that build the core. */
    List<String> prepareBuild(Path build, Path list) throws IOException {
        Stream<String> ofJars = ExecutableJar.unpack(jars, build.resolve("unpacked")).stream().map(Path::toString);
        Files.write(list, Stream.concat(ofJars, Stream.of(System.getProperty("java.class.path"))).toList());
        return Stream.concat(Stream.of("core", "application", "@" + list, folderIn(build).toString()),
            servers().map("--"::concat)).toList();
    }

    private Stream<String> servers() {
        return Stream.of(hasH2 ? "sql" : null, hasPostgres ? "postgres" : null).filter(Objects::nonNull);
    }
}
