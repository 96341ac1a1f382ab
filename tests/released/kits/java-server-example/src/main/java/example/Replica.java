package example;

import example.Request.Operation;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * A small replicated key-value server that knows nothing of kraftbed. Replace it with yours.
 *
 * <p>One fixed server, the primary, orders all operations. The others pass operations on to it, and copy its log.
 */
final class Replica {
    private final Config config;
    private final Log log;
    private final ExecutorService threads = Executors.newCachedThreadPool();

    /** The timeout limits a call from one server to another. */
    record Config(Path folder, InetSocketAddress address, InetSocketAddress primary, Duration timeout) { }

    Replica(Config config) throws IOException {
        this.config = config;
        log = new Log(config.folder);
        if (isPrimary()) {
            ServerSocket listener = new ServerSocket();
            listener.bind(config.address);
            threads.execute(() -> exitOnError(() -> accept(listener)));
        } else {
            threads.execute(() -> exitOnError(this::follow));
        }
    }

    boolean isPrimary() {
        return config.address.equals(config.primary);
    }

    /** Has the primary execute the request. */
    List<Entry> call(Request request) throws IOException, InterruptedException {
        return isPrimary() ? execute(request) : request.sendTo(config.primary, config.timeout);
    }

    /** The key's value in this server's log. */
    synchronized byte[] local(String key) {
        return log.find(key);
    }

    private Void accept(ServerSocket listener) throws IOException {
        while (true) {
            Socket socket = listener.accept();
            threads.execute(() -> answer(socket));
        }
    }

    private void answer(Socket socket) {
        try (socket) {
            socket.setSoTimeout((int) config.timeout.toMillis());
            Request.respond(socket, execute(Request.read(socket)));
        } catch (IOException | InterruptedException e) {
            System.err.println("a request gets no response: " + e);
        }
    }

    private synchronized List<Entry> execute(Request request) throws InterruptedException {
        if (request.operation() == Operation.COPY) {
            if (log.size() <= request.position()) {
                wait(config.timeout.toMillis() / 2);
            }
            return log.from(request.position());
        }
        List<Entry> entries = request.entries();
        List<Entry> found = entries.stream().map(entry -> new Entry(entry.key(), log.find(entry.key()))).toList();
        if (request.operation() == Operation.PUT) {
            append(entries);
        }
        if (request.operation() == Operation.COMPARE_AND_SET
                && Arrays.equals(found.get(0).value(), entries.get(0).value())) {
            append(entries.subList(1, 2));
        }
        return found;
    }

    /** Only this thread appends to the log of a follower. */
    private Void follow() throws InterruptedException {
        while (true) {
            try {
                List<Entry> missing = call(new Request(Operation.COPY, List.of(), log.size()));
                if (!missing.isEmpty()) {
                    append(missing);
                }
            } catch (IOException e) {
                Thread.sleep(config.timeout.toMillis() / 4);
            }
        }
    }

    /** Ends the server after an error of the disk, because the content of the file is then unknown. */
    private synchronized void append(List<Entry> added) {
        exitOnError(() -> {
            log.append(added);
            return null;
        });
        notifyAll();
    }

    private static void exitOnError(Callable<Void> code) {
        try {
            code.call();
        } catch (Exception e) {
            e.printStackTrace();
            System.exit(1);
        }
    }
}
