package kraftbed.postgres;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The PostgreSQL of this machine, as kraftbed's {@code src/adapters/build/junit/postgres.rs} has prepared it.
 *
 * @param build the server's version and the hash of its program, in words
 * @param prepared the folder with the shim and an empty cluster
 */
public record Installation(String build, Path program, Path prepared) {
    /** The shim changes from root to this user. */
    private static final int NOBODY = 65534;
    /** The path of the data folder is visible in SQL, and that of a socket must be short. */
    private static final String DATA_FOLDER = "/proc/self/cwd";
    /** A run has no power losses and little data. Background work would only cost time. */
    private static final List<String> SETTINGS = List.of("listen_addresses=", "port=5432", "fsync=off",
        "autovacuum=off", "jit=off", "max_parallel_workers_per_gather=0", "max_parallel_maintenance_workers=0",
        "max_logical_replication_workers=0", "shared_buffers=16MB", "max_connections=100", "huge_pages=off",
        "dynamic_shared_memory_type=mmap", "bgwriter_delay=10s", "wal_writer_delay=10s", "timezone=UTC",
        "log_timezone=UTC", "log_min_messages=fatal", "logging_collector=off", "temp_file_limit=1GB",
        "update_process_title=off");
    /** From this release on, other processes read the files by default, with waits that the shim does not see. */
    private static final int FIRST_WITH_IO_METHOD = 18;

    public static Installation read(Path file) throws IOException {
        List<String> lines = Files.readAllLines(file);
        return new Installation(lines.get(0), Path.of(lines.get(1)), Path.of(lines.get(2)));
    }

    /** Replaces the folder by a copy of the empty cluster. */
    void createCluster(Path folder) throws IOException {
        remove(folder);
        Path cluster = prepared.resolve("cluster");
        boolean isRoot = Files.getAttribute(Path.of("."), "unix:uid").equals(0);
        if (isRoot) {
            Files.setPosixFilePermissions(Path.of("."), PosixFilePermissions.fromString("rwx--x--x"));
        }
        try (Stream<Path> files = Files.walk(cluster)) {
            for (Path file : files.toList()) {
                Path copy = Files.copy(file, folder.resolve(cluster.relativize(file)));
                if (isRoot) {
                    handOver(copy);
                }
            }
        }
    }

    /** Lets the server's user connect to this socket, whose folder no other user can enter. */
    static void share(Path socket) throws IOException {
        Files.setPosixFilePermissions(socket, PosixFilePermissions.fromString("rw-rw-rw-"));
    }

    /** The server stops in the shim, before its own first instruction. */
    Process start(Path folder, Path log, long seed) throws IOException {
        List<String> words = new ArrayList<>(List.of(program.toString(), "-D", DATA_FOLDER, "-k", DATA_FOLDER));
        SETTINGS.forEach(setting -> words.add("--" + setting));
        if (Integer.parseInt(Files.readString(folder.resolve("PG_VERSION")).strip()) >= FIRST_WITH_IO_METHOD) {
            words.add("--io_method=sync");
        }
        ProcessBuilder command = new ProcessBuilder(words).directory(folder.toAbsolutePath().toFile());
        command.environment().clear();
        command.environment().put("LD_PRELOAD", prepared.resolve("shim.so").toString());
        command.environment().put("KRAFTBED_SHIM_SEED", Long.toHexString(seed));
        return command.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    }

    private static void handOver(Path file) throws IOException {
        Files.setAttribute(file, "unix:uid", NOBODY);
        Files.setAttribute(file, "unix:gid", NOBODY);
    }

    private static void remove(Path path) throws IOException {
        if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            try (Stream<Path> entries = Files.list(path)) {
                for (Path entry : entries.toList()) {
                    remove(entry);
                }
            }
        }
        Files.deleteIfExists(path);
    }
}
