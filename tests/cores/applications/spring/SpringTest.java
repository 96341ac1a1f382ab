package spring;

import kraftbed.application.KraftbedTest;
import kraftbed.application.Testbed;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;

/** A listener of Spring Boot, with and without a usual mistake. */
class SpringTest {
    @KraftbedTest(brokers = 1)
    void awaitsItsSend(Testbed bed) {
        describe(bed, "true");
    }

    @KraftbedTest
    void forgetsItsSend(Testbed bed) {
        describe(bed, "false");
    }

    private static void describe(Testbed bed, String waits) {
        bed.application(Copier.class).env("SPRING_KAFKA_CONSUMER_AUTOOFFSETRESET", "earliest").property("waits", waits);
        bed.atLeastOnce(bed.topic("in", 3).input(n -> "key " + n % 7, n -> "value " + n), bed.topic("out", 3));
    }

    @SpringBootApplication
    public static class Copier {
        @Autowired
        private KafkaTemplate<String, String> template;
        @Value("${waits}")
        private boolean waits;

        public static void main(String[] arguments) {
            SpringApplication.run(Copier.class, arguments);
        }

        @KafkaListener(topics = "in", groupId = "shop")
        void copy(ConsumerRecord<String, String> record) {
            var sent = template.send("out", record.key(), record.value());
            if (waits) {
                sent.join();
            }
        }
    }
}
