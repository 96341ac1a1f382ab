package libraries;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import kraftbed.application.Database;
import kraftbed.application.KraftbedTest;
import kraftbed.application.Testbed;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.component.kafka.KafkaComponent;
import org.apache.camel.component.kafka.KafkaConfiguration;
import org.apache.camel.component.kafka.KafkaConstants;
import org.apache.camel.component.kafka.consumer.DefaultKafkaManualCommitFactory;
import org.apache.camel.component.kafka.consumer.KafkaManualCommit;
import org.apache.camel.impl.DefaultCamelContext;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.listener.BatchListenerFailedException;
import org.springframework.kafka.listener.BatchMessageListener;
import org.springframework.kafka.listener.ConcurrentMessageListenerContainer;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.util.backoff.ExponentialBackOff;

/** Correct applications that lose records through public bugs in the error paths of their libraries. */
class LibrariesTest {
    /** spring-kafka 3.1.2 does not seek back to a failed record if the commit of the records before it fails. */
    @KraftbedTest(brokers = 1)
    void springRetriesFromTheFailedRecord(Testbed bed) {
        Consumer<String> ledger = ledger(bed);
        bed.application("Bookkeeper", () -> {
            Map<String, Object> settings = Map.of("bootstrap.servers", "kafka:9092", "group.id", "books",
                "key.deserializer", StringDeserializer.class, "value.deserializer", StringDeserializer.class,
                "partition.assignment.strategy", List.of(CooperativeStickyAssignor.class),
                "auto.offset.reset", "earliest");
            var listeners = new ConcurrentMessageListenerContainer<String, String>(
                new DefaultKafkaConsumerFactory<>(settings), new ContainerProperties("entries"));
            BatchMessageListener<String, String> listener = batch -> book(batch, ledger);
            listeners.setupMessageListener(listener);
            listeners.setCommonErrorHandler(new DefaultErrorHandler(new ExponentialBackOff(100, 1.5)));
            listeners.start();
        });
    }

    /** After a failure at the first record of a partition, Camel 4.1.0 commits the offset of another partition. */
    @KraftbedTest(brokers = 1)
    void camelBreaksOnTheFirstError(Testbed bed) {
        Consumer<String> ledger = ledger(bed);
        bed.application("Bookkeeper", () -> {
            var kafka = new KafkaComponent();
            kafka.setKafkaManualCommitFactory(new DefaultKafkaManualCommitFactory());
            KafkaConfiguration settings = kafka.getConfiguration();
            settings.setBrokers(bed.bootstrapServers());
            settings.setGroupId("books");
            settings.setAutoOffsetReset("earliest");
            settings.setAutoCommitEnable(false);
            settings.setAllowManualCommit(true);
            settings.setBreakOnFirstError(true);
            var camel = new DefaultCamelContext();
            camel.addComponent("kafka", kafka);
            RouteBuilder.addRoutes(camel, routes -> routes.from("kafka:entries")
                .process(entry -> ledger.accept((String) entry.getIn().getBody()))
                .process(entry -> ((KafkaManualCommit) entry.getIn().getHeader(KafkaConstants.MANUAL_COMMIT))
                    .commit()));
            camel.start();
            Thread.currentThread().join();
        });
    }

    private static Consumer<String> ledger(Testbed bed) {
        Database ledger = bed.database("ledger");
        bed.atLeastOnce(bed.topic("entries", 4).input(n -> "account " + n % 50, n -> "entry " + n), ledger);
        return entry -> ledger.put(entry, entry);
    }

    private static void book(List<ConsumerRecord<String, String>> batch, Consumer<String> ledger) {
        int booked = 0;
        try {
            for (; booked < batch.size(); booked++) {
                ledger.accept(batch.get(booked).value());
            }
        } catch (Database.Unavailable e) {
            throw new BatchListenerFailedException("the ledger is unavailable", e, booked);
        }
    }
}
