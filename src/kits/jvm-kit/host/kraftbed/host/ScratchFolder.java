package kraftbed.host;

import java.io.IOException;
import java.lang.ref.Reference;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.UserPrincipal;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;

/** Creates the core's real temporary folder, and removes it when the JVM ends. The next core does so after a kill. */
final class ScratchFolder {
    private static final String PREFIX = "kraftbed-jvm-";
    /** A running core holds the lock of this file. */
    private static final String LOCK = "lock";

    private ScratchFolder() { }

    /** Call it before {@link Landlock} limits the calling thread. */
    static Path create() throws IOException {
        String named = System.getenv().getOrDefault("TMPDIR", "");
        Path parent = Path.of(named.startsWith("/") && Files.isDirectory(Path.of(named)) ? named : "/tmp");
        Path folder = Files.createTempDirectory(parent, PREFIX);
        // The lock gets its name last, so that no other core finds it free.
        FileLock lock = FileChannel.open(Files.createFile(folder.resolve("new")), StandardOpenOption.WRITE).lock();
        Files.move(folder.resolve("new"), folder.resolve(LOCK));
        try (DirectoryStream<Path> all = Files.newDirectoryStream(parent, PREFIX + "*")) {
            for (Path other : all) {
                if (!other.equals(folder) && isAbandoned(other, Files.getOwner(folder))) {
                    remove(other);
                }
            }
        }
        CompletableFuture<Void> exit = new CompletableFuture<>();
        CompletableFuture<Void> removal = CompletableFuture.runAsync(() -> {
            exit.join();
            remove(folder);
            Reference.reachabilityFence(lock);
        }, Thread.ofPlatform().daemon().name("scratch folder")::start);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            exit.complete(null);
            removal.join();
        }));
        return folder;
    }

    private static boolean isAbandoned(Path folder, UserPrincipal user) {
        try {
            if (!Files.getOwner(folder, LinkOption.NOFOLLOW_LINKS).equals(user)) {
                return false;
            }
            try (FileChannel lock = FileChannel.open(folder.resolve(LOCK), StandardOpenOption.WRITE)) {
                return lock.tryLock() != null;
            }
        } catch (IOException e) {
            return false;
        }
    }

    /** Another core may be removing the same files. */
    private static void remove(Path path) {
        if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS) && path.toFile().list() instanceof String[] names) {
            Arrays.stream(names).forEach(name -> remove(path.resolve(name)));
        }
        path.toFile().delete();
    }
}
