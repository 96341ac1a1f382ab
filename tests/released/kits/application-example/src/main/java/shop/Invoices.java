package shop;

import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Writes an invoice for each order, at least once. After an error it exits, and its supervisor starts it again. */
public final class Invoices {
    private static volatile boolean isStopping;

    private Invoices() { }

    public static void main(String[] arguments) throws ExecutionException, InterruptedException {
        Properties settings = new Properties();
        settings.put("bootstrap.servers", System.getenv("BROKERS"));
        settings.put("group.id", "invoices");
        settings.put("auto.offset.reset", "earliest");
        settings.put("enable.auto.commit", "false");
        CompletableFuture<Void> closed = new CompletableFuture<>();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            isStopping = true;
            closed.join();
        }));
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
            var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            consumer.subscribe(List.of("orders"));
            while (!isStopping) {
                ConsumerRecords<String, String> orders = consumer.poll(Duration.ofMillis(500));
                for (ConsumerRecord<String, String> order : orders) {
                    producer.send(new ProducerRecord<>("invoices", order.key(), "invoice for " + order.value())).get();
                }
                if (!orders.isEmpty()) {
                    consumer.commitSync();
                }
            }
        } finally {
            closed.complete(null);
        }
    }
}
