package kraftbed.junit;

import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftbed.jvm.files.Disk;
import kraftbed.jvm.threads.NodeProcess;

/** The files with which each run begins, because tests read {@code src/test/resources} and write to {@code target}. */
final class ProjectFiles {
    private static final long FILE_BYTES_MAX = 8 << 20;
    private static final Pattern SOURCES = Pattern.compile("src/[^/]+/(java|kotlin|scala|groovy)(/.*)?");

    private ProjectFiles() { }

    static void mount(NodeProcess process) {
        try {
            Disk.of(process).mount(below(System.getProperty("kraftbed.project")));
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The project's folder may be null. */
    static List<Disk.Found> below(String project) throws IOException {
        List<Disk.Found> found = new ArrayList<>(List.of(folder("target"), folder("build")));
        if (project == null || !Files.isDirectory(Path.of(project, "src"))) {
            return found;
        }
        try (Stream<Path> all = Files.walk(Path.of(project, "src"), FileVisitOption.FOLLOW_LINKS)) {
            for (Path file : all.sorted().toList()) {
                String path = Path.of(project).relativize(file).toString();
                if (SOURCES.matcher(path).matches()) {
                    continue;
                } else if (Files.isDirectory(file)) {
                    found.add(folder(path));
                } else if (Files.isRegularFile(file) && Files.size(file) <= FILE_BYTES_MAX) {
                    found.add(new Disk.Found(path, false, null, 0, Map.of(0L, Files.readAllBytes(file))));
                }
            }
        }
        return found;
    }

    private static Disk.Found folder(String path) {
        return new Disk.Found(path, true, null, 0, Map.of());
    }
}
