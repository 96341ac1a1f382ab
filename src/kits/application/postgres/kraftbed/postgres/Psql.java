package kraftbed.postgres;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Runs scripts with the real psql, which stops at the first error.
 *
 * <p>psql runs in real time. So it connects to this class, which gives the server one message at a time.
 */
final class Psql implements AutoCloseable {
    private static final String PORT = "5433";
    private static final int ERROR_LETTERS_MAX = 1000;

    private final Installation installation;
    private final Path project;
    private final Path folder;
    private final Cluster cluster;
    private final ServerSocketChannel listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    private final Selector selector = Selector.open();
    /** The oldest first. */
    private final List<PsqlConnection> connections = new ArrayList<>();

    /** The folder is that of the cluster. Relative paths in a script begin at the project. */
    Psql(Installation installation, Path project, Path folder, Cluster cluster) throws IOException {
        this.installation = installation;
        this.project = project;
        this.folder = folder;
        this.cluster = cluster;
        listener.bind(UnixDomainSocketAddress.of(folder.resolve(".s.PGSQL." + PORT)));
        listener.configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT);
    }

    /** Returns psql's words about the error, or an empty text. */
    String run(String database, SetUp.Script script) throws IOException {
        Path copy = folder.resolveSibling("script.sql").toAbsolutePath();
        Path errors = folder.resolveSibling("psql.log");
        // Database tools save scripts as UTF-8, as UTF-16 with a byte order mark, or as Latin-1.
        byte[] bytes = script.bytes();
        boolean isWide = bytes.length > 1 && (bytes[0] & bytes[1] & 0xFE) == 0xFE;
        String text = new String(bytes, isWide ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8);
        boolean isCopied = isWide || script.path().isEmpty();
        if (isCopied) {
            Files.writeString(copy, text);
        }
        ProcessBuilder command = new ProcessBuilder(installation.psql().toString(), "--no-psqlrc", "--quiet",
            "--set=ON_ERROR_STOP=1", "--file=" + (isCopied ? copy : script.path())).directory(project.toFile());
        // The path of a socket must be short, and psql has another working folder.
        Path host = Path.of("/proc/self").toRealPath().resolve("cwd").resolve(folder);
        command.environment().clear();
        command.environment().putAll(Map.of("PATH", "/usr/bin:/bin", "PGHOST", host.toString(), "PGPORT", PORT,
            "PGUSER", "postgres", "PGDATABASE", database, "PGOPTIONS", "--client_min_messages=error",
            "PGCLIENTENCODING", text.contains("\uFFFD") ? "LATIN1" : "UTF8"));
        Process psql = command.redirectOutput(ProcessBuilder.Redirect.DISCARD).redirectError(errors.toFile()).start();
        try {
            psql.getOutputStream().close();
            relayUntilExit(psql, script);
        } finally {
            psql.destroyForcibly();
        }
        String told = new String(Files.readAllBytes(errors), StandardCharsets.UTF_8).strip().replace("psql:", "")
            .replace(copy + ":", script.path().isEmpty() ? "line " : script.path() + ":")
            .replaceAll("(?m)^\\s*\\^$", "").replaceAll("\\s+", " ").strip();
        return psql.exitValue() == 0 ? ""
            : String.format("%." + ERROR_LETTERS_MAX + "s", told.isEmpty() ? "psql has failed without a word" : told);
    }

    /** The server's own words for the last error of the last connection. */
    String lastError() {
        return connections.isEmpty() ? "" : connections.getLast().lastError;
    }

    boolean hasCreatedRole() {
        return connections.stream().anyMatch(it -> it.hasCreatedRole);
    }

    @Override
    public void close() throws IOException {
        for (PsqlConnection connection : connections) {
            connection.close();
        }
        selector.close();
        listener.close();
        Files.deleteIfExists(folder.resolve(".s.PGSQL." + PORT));
    }

    private void relayUntilExit(Process psql, SetUp.Script script) throws IOException {
        psql.onExit().thenRun(selector::wakeup);
        boolean hasExited;
        do {
            hasExited = !psql.isAlive();
            if (!hasExited) {
                selector.select();
                selector.selectedKeys().clear();
            }
            if (listener.accept() instanceof SocketChannel socket) {
                socket.configureBlocking(false).register(selector, SelectionKey.OP_READ);
                connections.add(new PsqlConnection(cluster, connections.size(), socket, script));
            }
            // psql leaves its old connection before it uses a new one. This order of the reads cannot miss that.
            for (PsqlConnection connection : connections.reversed()) {
                connection.read();
            }
            for (PsqlConnection connection : connections) {
                connection.forward();
            }
        } while (!hasExited);
    }
}
