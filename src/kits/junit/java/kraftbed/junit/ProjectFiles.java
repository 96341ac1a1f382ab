package kraftbed.junit;

import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;
import kraftbed.jvm.classes.ProgramClasses;
import kraftbed.jvm.files.Disk;
import kraftbed.jvm.files.RealFile;
import kraftbed.jvm.threads.NodeProcess;

/** The files with which each run begins: the whole project, the class path and the JDK, at their real paths. */
final class ProjectFiles {
    private static final Path WORKING = Path.of(System.getProperty("user.dir"));
    private static final RealFile ROOT = RealFile.root(
        Stream.concat(paths("kraftbed.project", "kraftbed.project.root", "java.home"),
            ProgramClasses.list("class-path").stream().map(Path::of)).toList(),
        // The results grow during a sweep.
        "sim-results");

    private ProjectFiles() { }

    static void mount(NodeProcess process) {
        // The tests of Kafka have no project, and write into the folders of a build.
        Stream<String> usual =
            WORKING.getParent() == null ? Stream.of("/var/tmp", "target", "build") : Stream.of("/var/tmp");
        Disk.of(process).mount(ROOT, WORKING,
            Stream.concat(paths("java.io.tmpdir", "user.home"), usual.map(Path::of)).toList());
    }

    private static Stream<Path> paths(String... properties) {
        return Stream.of(properties).map(System::getProperty).filter(Objects::nonNull)
            .map(path -> WORKING.resolve(path).normalize());
    }
}
