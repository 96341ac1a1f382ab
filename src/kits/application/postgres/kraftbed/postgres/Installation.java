package kraftbed.postgres;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;

/**
 * The PostgreSQL of this machine, as kraftbed's {@code src/adapters/build/junit/postgres.rs} has prepared it.
 *
 * @param build the server's version and the hash of its program, in words
 * @param prepared the folder with the shim and an empty cluster
 */
public record Installation(String build, Path program, Path prepared) {
    /** A run has little data. Background work would only cost time. A test can change these settings. */
    static final String DEFAULTS = String.join("\n", "", "autovacuum=off", "jit=off", "shared_buffers=16MB",
        "max_connections=100", "max_logical_replication_workers=0", "bgwriter_delay=10s", "wal_writer_delay=10s",
        "timezone=UTC", "log_timezone=UTC", "log_min_messages=fatal", "temp_file_limit=1GB", "");
    /** The path of the data folder is visible in SQL, and that of a socket must be short. */
    private static final String DATA_FOLDER = "/proc/self/cwd";
    /** The simulation depends on these, and {@code SqlDatabase.setting} refuses them. A run has no power losses. */
    private static final List<String> SETTINGS = List.of("listen_addresses=", "port=5432", "fsync=off",
        "max_parallel_workers_per_gather=0", "max_parallel_maintenance_workers=0", "huge_pages=off",
        "dynamic_shared_memory_type=mmap", "logging_collector=off", "update_process_title=off", "track_counts=on");
    /** From this release on, other processes read the files by default, with waits that the shim does not see. */
    private static final int FIRST_WITH_IO_METHOD = 18;

    public static Installation read(Path file) throws IOException {
        List<String> lines = Files.readAllLines(file);
        return new Installation(lines.get(0), Path.of(lines.get(1)), Path.of(lines.get(2)));
    }

    Path emptyCluster() {
        return prepared.resolve("cluster");
    }

    Path psql() {
        return program.resolveSibling("psql");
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
}
