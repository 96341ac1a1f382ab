package shares;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import kraftbed.application.Database;
import kraftbed.application.KraftbedTest;
import kraftbed.application.Testbed;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Workers in a share group. Only the first test must pass. */
class SharesTest {
    @KraftbedTest(brokers = 1)
    void acknowledgesAfterItProcesses(Testbed bed) {
        Database done = bed.database("done");
        describe(bed, done, "explicit", (consumer, jobs) -> {
            jobs.forEach(job -> {
                done.put(job.value(), job.value());
                consumer.acknowledge(job);
            });
            consumer.commitSync();
        });
    }

    @KraftbedTest(brokers = 1)
    void acknowledgesBeforeItProcesses(Testbed bed) {
        Database done = bed.database("done");
        describe(bed, done, "implicit", (consumer, jobs) -> {
            consumer.commitSync();
            jobs.forEach(job -> done.put(job.value(), job.value()));
        });
    }

    @KraftbedTest(brokers = 1)
    void forgetsOneAcknowledgement(Testbed bed) {
        Database done = bed.database("done");
        describe(bed.patience(Duration.ofSeconds(20)), done, "explicit", (consumer, jobs) -> jobs.forEach(job -> {
            done.put(job.value(), job.value());
            if (!job.value().equals("job 3")) {
                consumer.acknowledge(job);
            }
        }));
    }

    @KraftbedTest(brokers = 1, kafka = "4.1.2")
    void hasOldBrokers(Testbed bed) {
        acknowledgesAfterItProcesses(bed);
    }

    private static void describe(Testbed bed, Database done, String mode,
        BiConsumer<ShareConsumer<String, String>, ConsumerRecords<String, String>> work) {
        bed.application("Worker", () -> {
            Map<String, Object> settings =
                Map.of("bootstrap.servers", "kafka:9092", "group.id", "workers", "share.acknowledgement.mode", mode);
            try (var member = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
                member.subscribe(List.of("jobs"));
                while (true) {
                    work.accept(member, member.poll(Duration.ofSeconds(1)));
                }
            }
        });
        bed.atLeastOnce(bed.topic("jobs", 3).input(n -> "key " + n % 7, n -> "job " + n), done);
    }
}
