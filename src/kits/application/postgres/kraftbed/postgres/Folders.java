package kraftbed.postgres;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Copies clusters. A run changes few files, so the next run copies only those. */
final class Folders {
    /** The shim changes from root to this user. */
    private static final int NOBODY = 65534;

    private Folders() { }

    /** Makes the second folder equal to the first, without its sockets. */
    static void mirror(Path from, Path to) throws IOException {
        boolean isRoot = Files.getAttribute(Path.of("."), "unix:uid").equals(0);
        if (isRoot) {
            Files.setPosixFilePermissions(Path.of("."), PosixFilePermissions.fromString("rwx--x--x"));
        }
        if (!Files.exists(to)) {
            copy(from, to, isRoot);
        }
        Map<Path, BasicFileAttributes> present = entriesOf(to);
        for (var wanted : entriesOf(from).entrySet()) {
            Path source = from.resolve(wanted.getKey());
            Path target = to.resolve(wanted.getKey());
            BasicFileAttributes found = present.remove(wanted.getKey());
            if (wanted.getValue().isDirectory()) {
                mirror(source, target);
            } else if (!wanted.getValue().isOther() && !isSame(wanted.getValue(), found)) {
                copy(source, target, isRoot);
            }
        }
        for (Path surplus : present.keySet()) {
            remove(to.resolve(surplus));
        }
    }

    private static boolean isSame(BasicFileAttributes wanted, BasicFileAttributes found) {
        return found != null && found.size() == wanted.size()
            && found.lastModifiedTime().equals(wanted.lastModifiedTime());
    }

    private static Map<Path, BasicFileAttributes> entriesOf(Path folder) throws IOException {
        Map<Path, BasicFileAttributes> entries = new TreeMap<>();
        try (Stream<Path> paths = Files.list(folder)) {
            for (Path path : paths.toList()) {
                entries.put(path.getFileName(), Files.readAttributes(path, BasicFileAttributes.class, NOFOLLOW_LINKS));
            }
        }
        return entries;
    }

    private static void copy(Path source, Path target, boolean isRoot) throws IOException {
        Files.copy(source, target, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.COPY_ATTRIBUTES,
            NOFOLLOW_LINKS);
        if (isRoot) {
            Files.setAttribute(target, "unix:uid", NOBODY, NOFOLLOW_LINKS);
            Files.setAttribute(target, "unix:gid", NOBODY, NOFOLLOW_LINKS);
        }
    }

    /** Ignores a path that does not exist. */
    static void remove(Path path) throws IOException {
        if (Files.isDirectory(path, NOFOLLOW_LINKS)) {
            for (Path entry : entriesOf(path).keySet()) {
                remove(path.resolve(entry));
            }
        }
        Files.deleteIfExists(path);
    }
}
