package shop;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneRules;
import java.time.zone.ZoneRulesProvider;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Each test passes, although it leaves a dead thread, a spinning thread, or state of the JDK behind. */
@Timeout(600)
class BackgroundTest {
    private String item = "tea";

    @Test
    void losesAThreadUnderDelays() throws InterruptedException {
        Thread clerk = new Thread(() -> item.length(), "clerk");
        item = null;
        clerk.start();
        item = "milk";
        clerk.join();
    }

    @Test
    void alwaysLosesAThread() throws InterruptedException {
        FlakyTest.inParallel(() -> { }, () -> Integer.parseInt(item));
    }

    @Test
    void spinsOnAClosedSocket() throws IOException, InterruptedException {
        ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        new Thread(() -> {
            while (true) {
                try (Socket peer = server.accept()) {
                    peer.shutdownOutput();
                } catch (IOException e) {
                    // The next client may have more luck.
                }
            }
        }).start();
        server.close();
        Thread.sleep(300_000);
    }

    @Test
    void spinsAtTheEndOfAStream() throws IOException, InterruptedException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            new Socket(server.getInetAddress(), server.getLocalPort()).close();
            Socket peer = server.accept();
            new Thread(() -> {
                try {
                    for (int read = 0; read != '\n';) {
                        read = peer.getInputStream().read();
                    }
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }).start();
            Thread.sleep(1000);
        }
    }

    @Test
    void spinsUntilAThreadEnds() {
        Thread clerk = new Thread(() -> item = "milk");
        clerk.start();
        while (clerk.isAlive()) {
            // This loop has no scheduling point.
        }
    }

    @Test
    void spinsWhileItComputes() throws InterruptedException {
        new Thread(() -> {
            for (long sum = 1; !Thread.interrupted();) {
                sum = 31 * sum + 7;
            }
        }).start();
        Thread.sleep(2000);
    }

    @Test
    void registersATimeZone() {
        ZoneRulesProvider.registerProvider(new ZoneRulesProvider() {
            @Override
            protected Set<String> provideZoneIds() {
                return Set.of("Shop");
            }

            @Override
            protected ZoneRules provideRules(String id, boolean isForCaching) {
                return ZoneOffset.UTC.getRules();
            }

            @Override
            protected NavigableMap<String, ZoneRules> provideVersions(String id) {
                return new TreeMap<>();
            }
        });
        ZoneId.of("Shop").getRules();
    }
}
