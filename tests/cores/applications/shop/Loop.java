package shop;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import kraftbed.application.Testbed;
import kraftbed.application.Topic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** The poll loop that the applications of these tests share. Each test gives it the handling of one poll. */
record Loop(KafkaConsumer<String, String> consumer, KafkaProducer<String, String> producer) {
    interface Handler {
        void handle(Loop loop, ConsumerRecords<String, String> records) throws Exception;
    }

    static void run(Map<String, Object> own, Handler handler) throws Exception {
        Map<String, Object> settings = new TreeMap<>(Map.of("bootstrap.servers", "localhost:9092", "group.id", "shop",
            "auto.offset.reset", "earliest", "enable.auto.commit", false, "isolation.level", "read_committed"));
        settings.putAll(own);
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
            var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            if (own.containsKey("transactional.id")) {
                producer.initTransactions();
            }
            consumer.subscribe(List.of("in"));
            while (true) {
                ConsumerRecords<String, String> records = consumer.poll(Duration.ofMillis(500));
                if (!records.isEmpty()) {
                    handler.handle(new Loop(consumer, producer), records);
                }
            }
        }
    }

    static Topic<String, String> input(Testbed bed) {
        return bed.topic("in", 3).input(n -> "key " + n % 7, n -> "value " + n);
    }

    static Map<String, Object> withTransactions() {
        return Map.of("transactional.id", System.getenv("HOSTNAME"));
    }

    Future<RecordMetadata> send(ConsumerRecord<String, String> record) {
        return producer.send(new ProducerRecord<>("out", record.key(), record.value()));
    }

    void sendAndWait(ConsumerRecords<String, String> records) throws ExecutionException, InterruptedException {
        for (ConsumerRecord<String, String> record : records) {
            send(record).get();
        }
    }
}
