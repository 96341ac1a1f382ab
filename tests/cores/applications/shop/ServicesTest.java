package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import kraftbed.application.HttpService;
import kraftbed.application.KraftbedTest;
import kraftbed.application.Testbed;
import kraftbed.application.Topic;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Applications with other servers. The tests whose names begin with "passes" are correct, and the others must fail. */
class ServicesTest {
    private static final int PORT = 7000;

    @KraftbedTest(brokers = 1)
    void passesWithKeysForItsCharges(Testbed bed) {
        HttpService bank = bed.httpService("bank", request -> HttpService.Response.json("{}"));
        var input = charge(bed, bank.url());
        bed.atLeastOnce(input, bank.asOutput()).inOrderForEachKey();
        bed.afterFaults(() -> assertEquals(input.records().size(),
            bank.requests().stream().map(request -> request.headers().get("idempotency-key")).distinct().count()));
    }

    @KraftbedTest(brokers = 1)
    void chargesTwice(Testbed bed) {
        HttpService bank = bed.httpService("bank", request -> HttpService.Response.status(201));
        bed.exactlyOnce(charge(bed, bank.url()), bank.asOutput());
    }

    @KraftbedTest(brokers = 1)
    void retriesARefusedRequestForever(Testbed bed) {
        HttpService bank = bed.httpService("bank", request -> HttpService.Response.status(400));
        bed.application("Charges", () -> Loop.run(Map.of(), (loop, records) -> {
            loop.consumer().seekToBeginning(records.partitions());
            records.partitions().forEach(loop.consumer()::position);
            loop.consumer().commitSync();
            URI.create(bank.url() + "/refused").toURL().openConnection().getHeaderFields();
            Thread.sleep(500);
        })).instances(1);
        Loop.input(bed.patience(Duration.ofSeconds(10)));
    }

    @KraftbedTest(brokers = 1)
    void callsTheRealMachine(Testbed bed) {
        bed.application("Copier", () -> new Socket("localhost", PORT).close()).instances(1);
        bed.application("Other", () -> new Socket("journal.invalid", PORT).close()).instances(1);
        Loop.input(bed);
    }

    @KraftbedTest(brokers = 1)
    void passesWithAJournalAsADependency(Testbed bed) {
        useJournal(bed, bed.dependency("journal", Journal.class).host());
    }

    @KraftbedTest(brokers = 1)
    void passesWithAJournalOnADurableDisk(Testbed bed) {
        useJournal(bed, bed.application(Journal.class).instances(1).durableDisk().host(0));
    }

    @KraftbedTest(brokers = 1)
    void losesTheDiskOfItsJournal(Testbed bed) {
        useJournal(bed, bed.application(Journal.class).instances(1).host(0));
    }

    private static Topic<String, String> charge(Testbed bed, String url) {
        bed.application("Charges", () -> {
            HttpClient client = HttpClient.newHttpClient();
            Loop.run(Map.of(), (loop, records) -> {
                for (ConsumerRecord<String, String> record : records) {
                    var request = HttpRequest.newBuilder(URI.create(url + "/charges")).timeout(Duration.ofSeconds(2))
                        .header("Idempotency-Key", record.value())
                        .POST(HttpRequest.BodyPublishers.ofString(record.value())).build();
                    while (client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode() == 503) {
                        Thread.sleep(200);
                    }
                }
                loop.consumer().commitSync();
            });
        });
        return Loop.input(bed);
    }

    private static void useJournal(Testbed bed, String host) {
        bed.application("Copier", () -> Loop.run(Map.of(), (loop, records) -> {
            for (ConsumerRecord<String, String> record : records) {
                Journal.append(host, record.value());
            }
            loop.consumer().commitSync();
        })).instances(1).durableDisk();
        var input = Loop.input(bed);
        bed.afterFaults(() -> assertEquals(input.records().size() + 1, Journal.append(host, "end"), "lines"));
    }

    /** A server whose requests begin with their length, as those of Kafka do. */
    public static final class Journal {
        private Journal() { }

        public static void main(String[] arguments) throws IOException {
            Path file = Path.of("journal");
            try (ServerSocket server = new ServerSocket(PORT)) {
                while (true) {
                    try (Socket client = server.accept()) {
                        client.setSoTimeout(1000);
                        var request = new DataInputStream(client.getInputStream());
                        byte[] line = new byte[request.readInt()];
                        request.readFully(line);
                        Files.write(file, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
                        new DataOutputStream(client.getOutputStream())
                            .writeInt(new HashSet<>(Files.readAllLines(file)).size());
                    } catch (IOException e) {
                        System.err.println("a request fails: " + e);
                    }
                }
            }
        }

        /** Returns the number of distinct lines. */
        static int append(String host, String line) throws IOException {
            try (Socket socket = new Socket()) {
                socket.connect(new InetSocketAddress(host, PORT), 2000);
                socket.setSoTimeout(2000);
                var request = new DataOutputStream(socket.getOutputStream());
                request.writeInt(line.length() + 1);
                request.writeBytes(line + "\n");
                return new DataInputStream(socket.getInputStream()).readInt();
            }
        }
    }
}
