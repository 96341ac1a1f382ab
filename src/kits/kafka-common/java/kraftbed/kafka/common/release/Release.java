package kraftbed.kafka.common.release;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The version of Kafka on the class path. */
public final class Release {
    public static final String VERSION = read();
    private static final int NUMBER = numberOf(VERSION);

    private Release() { }

    public static boolean isAtLeast(int major, int minor) {
        return isAtLeast(major, minor, 0);
    }

    public static boolean isAtLeast(int major, int minor, int patch) {
        return NUMBER >= 10_000 * major + 100 * minor + patch;
    }

    /** A checkout whose classes lack the file with the version counts as the newest release. */
    static int numberOf(String version) {
        Matcher found = Pattern.compile("(\\d+)\\.(\\d+)\\.?(\\d*)").matcher(version);
        return !found.lookingAt() ? Integer.MAX_VALUE : 10_000 * Integer.parseInt(found.group(1))
            + 100 * Integer.parseInt(found.group(2)) + Integer.parseInt("0" + found.group(3));
    }

    private static String read() {
        Properties properties = new Properties();
        try (InputStream file = Release.class.getResourceAsStream("/kafka/kafka-version.properties")) {
            if (file != null) {
                properties.load(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return properties.getProperty("version", "unknown").strip();
    }
}
