package kraftbed.postgres;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.TreeMap;

/**
 * One start of a server. It gives each process its turns, as {@code shim.c} describes.
 *
 * <p>A commit can wake several processes, and the seed chooses which of them runs next. Between two requests, no
 * process runs, and the clock stands still.
 */
final class Cluster {
    private static final long POSTMASTER = 0;
    private static final int SIGINT = 2;
    private static final int SIGCHLD = 17;
    private static final int SIGNAL_BITS = 8;
    private static final long MICROS_PER_MILLI = 1000;
    private static final int TIMERS_OF_START_MAX = 1000;

    private final Path folder;
    private final Path log;
    private final Random random;
    private final ServerSocketChannel listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    private final Process postmaster;
    /** By their numbers. */
    private final Map<Long, ServerProcess> processes = new TreeMap<>();
    private final Map<Integer, Connection> connections = new TreeMap<>();
    /** The children that the postmaster has not reaped. */
    private final Queue<Long> ended = new ArrayDeque<>();
    private long lastNumber;
    private long nowMicros;
    private boolean isStopping;

    /** The server has exited by itself. */
    static final class Exit extends IOException {
        private static final long serialVersionUID = 1;

        Exit(String message) {
            super(message);
        }
    }

    /** The kinds of {@code struct report}. */
    enum Report { WAITS, FORKS, SIGNALS, REAPS }

    /** Returns when the server accepts connections. */
    Cluster(Installation installation, Path folder, long seed, long nowMs) throws IOException {
        this.folder = folder;
        log = folder.resolveSibling(folder.getFileName() + ".log");
        random = new Random(seed);
        nowMicros = nowMs * MICROS_PER_MILLI;
        for (String stale : List.of("control", "postmaster.pid", ".s.PGSQL.5432.lock")) {
            Files.deleteIfExists(folder.resolve(stale));
        }
        listener.bind(UnixDomainSocketAddress.of(folder.resolve("control")));
        Installation.share(folder.resolve("control"));
        postmaster = installation.start(folder, log, random.nextLong());
        // Without the shim, or after an error of the loader, no process would connect.
        postmaster.onExit().thenRun(this::closeListener);
        try {
            processes.put(POSTMASTER, new ServerProcess(POSTMASTER, listener.accept()));
        } catch (IOException e) {
            throw endOfPostmaster();
        }
        settle();
        for (int timers = 0; !Files.readString(folder.resolve("postmaster.pid")).contains("ready"); timers++) {
            if (timers == TIMERS_OF_START_MAX) {
                throw new IOException("it does not finish its start: " + Files.readString(log));
            }
            advance(nextTimer());
        }
    }

    Response answer(Request request) throws IOException {
        advance(request.nowMs() * MICROS_PER_MILLI);
        Connection connection = connections.get(request.number());
        if (request.action() == Request.Action.OPEN) {
            open(request.number());
        } else if (request.action() == Request.Action.SEND && connection != null) {
            connection.send(request.bytes());
        } else if (request.action() == Request.Action.CLOSE && connection != null) {
            connection.endInput();
        }
        settle();
        List<Response.Output> outputs = new ArrayList<>();
        connections.forEach((number, each) -> each.takeOutput(number).ifPresent(outputs::add));
        for (Response.Output output : outputs.stream().filter(Response.Output::isClosed).toList()) {
            connections.remove(output.connection()).close();
        }
        return new Response("", Math.ceilDiv(nextTimer(), MICROS_PER_MILLI), outputs);
    }

    long nowMs() {
        return nowMicros / MICROS_PER_MILLI;
    }

    /** Shuts the server down, so that its next start needs no recovery. */
    void stop() throws IOException {
        isStopping = true;
        signal(POSTMASTER, SIGINT);
        settle();
        for (int timers = 0; processes.containsKey(POSTMASTER); timers++) {
            if (timers == TIMERS_OF_START_MAX) {
                throw new IOException("it does not finish its shutdown: " + Files.readString(log));
            }
            advance(nextTimer());
        }
    }

    /** No process gets a further turn, so none cleans up. The kernel keeps all that they have written. */
    void kill() throws IOException {
        for (ServerProcess process : processes.values()) {
            process.close();
        }
        for (Connection connection : connections.values()) {
            connection.close();
        }
        postmaster.onExit().join();
        closeListener();
    }

    private void open(int number) throws IOException {
        Connection connection = new Connection(folder.resolve(".s.PGSQL.5432"));
        long lastBefore = lastNumber;
        takeTurn(processes.get(POSTMASTER));
        // The same turn may also start a background process.
        connection.servedBy(processes.values().stream().filter(it -> it.number > lastBefore).toList());
        connections.put(number, connection);
    }

    private void advance(long untilMicros) throws IOException {
        for (long due = nextTimer(); due <= untilMicros; due = nextTimer()) {
            nowMicros = Math.max(nowMicros, due);
            processes.values().forEach(process -> process.isWoken |= process.deadlineMicros <= nowMicros);
            settle();
        }
        nowMicros = Math.max(nowMicros, untilMicros);
    }

    private long nextTimer() {
        return processes.values().stream().mapToLong(process -> process.deadlineMicros).min().orElse(Long.MAX_VALUE);
    }

    /** Runs the processes until all of them wait. */
    private void settle() throws IOException {
        while (true) {
            if (woken().isEmpty()) {
                for (Connection connection : connections.values()) {
                    connection.transfer();
                }
            }
            List<ServerProcess> woken = woken();
            if (woken.isEmpty()) {
                return;
            }
            takeTurn(woken.get(random.nextInt(woken.size())));
        }
    }

    private List<ServerProcess> woken() {
        return processes.values().stream().filter(process -> process.isWoken).toList();
    }

    private void takeTurn(ServerProcess process) throws IOException {
        for (process.beginTurn(nowMicros); process.readReport();) {
            long value = process.reportedValue();
            switch (process.reportedKind()) {
                case WAITS -> {
                    process.deadlineMicros = value;
                    return;
                }
                case FORKS -> {
                    lastNumber++;
                    processes.put(lastNumber, new ServerProcess(lastNumber, listener.accept()));
                    process.reply(nowMicros, lastNumber);
                }
                case SIGNALS -> {
                    boolean exists = signal(value >> SIGNAL_BITS, (int) (value & (1 << SIGNAL_BITS) - 1));
                    process.reply(nowMicros, exists ? 1 : 0);
                }
                case REAPS -> process.reply(nowMicros, ended.isEmpty() ? 0 : ended.remove());
            }
        }
        processes.remove(process.number).close();
        ended.add(process.number);
        if (!signal(POSTMASTER, SIGCHLD) && !isStopping) {
            throw endOfPostmaster();
        }
    }

    /** The signal 0 only asks whether the process exists. */
    private boolean signal(long number, int signal) {
        ServerProcess target = processes.get(number);
        if (target != null && signal != 0) {
            target.signal(signal);
        }
        return target != null;
    }

    private IOException endOfPostmaster() throws IOException {
        int code = postmaster.onExit().join().exitValue();
        return new Exit("it has exited with code " + code + ": " + Files.readString(log).strip());
    }

    private void closeListener() {
        try {
            listener.close();
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }
}
