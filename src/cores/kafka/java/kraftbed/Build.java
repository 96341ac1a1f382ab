package kraftbed;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The code and the virtual machine that this process runs, for {@code hello_ok}. */
final class Build {
    private Build() {
    }

    static String runtime() {
        return "Java " + System.getProperty("java.version");
    }

    /**
     * The SHA-256 of each jar on the class path, and of each folder there that has classes of Kafka. kraftbed puts
     * the hash beside each entry, which saves the time to read all jars.
     */
    static Map<String, String> libraries() {
        Map<String, String> hashes = new TreeMap<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            Path path = Path.of(entry);
            Path beside = Path.of(entry + ".sha256");
            if (Files.exists(beside)) {
                hashes.putIfAbsent(path.getFileName().toString(), text(beside));
            } else if (Files.isRegularFile(path)) {
                hashes.putIfAbsent(path.getFileName().toString(), hash(path));
            } else if (Files.isDirectory(path.resolve("org/apache/kafka")) && !Files.exists(path.resolve("kraftbed"))) {
                hashes.put(entry, hash(path));
            }
        }
        return hashes;
    }

    private static String text(Path file) {
        try {
            return Files.readString(file).strip();
        } catch (IOException error) {
            throw new UncheckedIOException(error);
        }
    }

    private static String hash(Path path) {
        try (Stream<Path> files = Files.walk(path)) {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                digest.update(Files.readAllBytes(file));
            }
            return HexFormat.of().formatHex(digest.digest());
        } catch (IOException error) {
            throw new UncheckedIOException(error);
        } catch (NoSuchAlgorithmException error) {
            throw new IllegalStateException("every JDK has SHA-256", error);
        }
    }
}
