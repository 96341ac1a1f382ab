package kraftbed.kit.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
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
    private static final int PAUSE_SECONDS = 20;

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
            code = await(new ProcessBuilder(command).inheritIO().start());
        } finally {
            try (Stream<Path> files = Files.walk(sources)) {
                files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
            }
        }
        System.exit(code);
    }

    /** Shows progress in the form that kraftbed has for it. */
    private static int await(Process build) throws InterruptedException {
        String what = "building the core; the first build also builds the JVM kit";
        System.err.println("kraftbed: " + what);
        for (int seconds = PAUSE_SECONDS; !build.waitFor(PAUSE_SECONDS, TimeUnit.SECONDS); seconds += PAUSE_SECONDS) {
            System.err.printf("kraftbed: [%d:%02d] %s%n", seconds / 60, seconds % 60, what);
        }
        return build.exitValue();
    }
}
