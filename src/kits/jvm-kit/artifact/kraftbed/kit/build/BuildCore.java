package kraftbed.kit.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * Makes a core of a server and its adapter. Maven, Gradle or a shell can run it on any JDK from 17 on:
 *
 * <pre>java -cp CLASS_PATH kraftbed.kit.build.BuildCore --main CLASS --output FOLDER</pre>
 *
 * <p>The other options are {@code --packages NAME,NAME}, {@code --writable FOLDER:FOLDER}, and
 * {@code --class-path PATH} if the server's class path is not that of this program.
 */
public final class BuildCore {
    private BuildCore() { }

    /** Unpacks the kit's sources from this jar, and runs their build. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Path sources = Files.createTempDirectory("kraftbed-kit");
        List<String> command = new ArrayList<>(List.of(
            "sh", sources.resolve("build.sh").toString(), "--class-path", System.getProperty("java.class.path")));
        command.addAll(List.of(arguments));
        int code;
        try (ZipInputStream zip = new ZipInputStream(BuildCore.class.getResourceAsStream("sources.zip"))) {
            for (ZipEntry entry; (entry = zip.getNextEntry()) != null;) {
                Path file = sources.resolve(entry.getName());
                Files.createDirectories(file.getParent());
                if (!entry.isDirectory()) {
                    Files.copy(zip, file);
                }
            }
            code = new ProcessBuilder(command).inheritIO().start().waitFor();
        } finally {
            try (Stream<Path> files = Files.walk(sources)) {
                files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
            }
        }
        System.exit(code);
    }
}
