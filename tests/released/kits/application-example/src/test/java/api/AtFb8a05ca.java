package api;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntFunction;
import kraftbed.application.*;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serde;

/**
 * The application kit's interface at commit fb8a05ca. The rest of this project is the one that
 * {@code core new --kit kafka-application} wrote then, without the jar of the kit's sources. Never edit either.
 */
abstract class AtFb8a05ca {
    @KraftbedTest
    abstract void least(Testbed bed);

    @KraftbedTest(seeds = 1, brokers = 1, kafka = "3.9.0")
    abstract void whole(Testbed bed);

    static void testbed(Testbed bed, Duration time, int number, Testbed.Code code) throws Throwable {
        Testbed.Code throwing = () -> code.run();
        Testbed same = bed.afterFaults(code).patience(time).recordsPerSecond(number);
        String servers = bed.bootstrapServers();
    }

    static void application(Testbed bed, Class<?> main, String text, IntFunction<String> texts, Testbed.Code code) {
        Application it = bed.application(main);
        it = bed.application(main, text, text);
        it = bed.application(text, code).instances(1).env(text, text).env(text, texts).property(text, text);
        it = it.file(text).file(text, text).keepSettings(text, text);
    }

    static <K, V> void topic(
        Testbed bed, String text, Serde<K> keys, Serde<V> values, IntFunction<K> key, IntFunction<V> value,
        IntFunction<ProducerRecord<K, V>> record) {
        Topic<String, String> strings = bed.topic(text, 1);
        Topic<K, V> topic = bed.topic(text, 1, keys, values).input(key, value).input(record).config(text, text);
        List<ConsumerRecord<K, V>> records = topic.records();
        Map<K, V> last = topic.lastValues();
        Output<ConsumerRecord<K, V>> output = topic;
    }

    static <T> T database(Testbed bed, String text, Function<Map<String, String>, T> code, Database.Unavailable lost) {
        Database database = bed.database(text);
        database.put(text, database.get(text));
        Map<String, String> rows = database.rows();
        Output<Database.Row> output = database;
        Database.Row row = new Database.Row(text, text);
        String key = row.key(), value = row.value();
        RuntimeException unchecked = lost;
        return database.transaction(code);
    }

    static <K, V, R> void flow(
        Testbed bed, Topic<K, V> input, Output<R> output, Function<ConsumerRecord<K, V>, Long> ofInput,
        Function<R, Long> ofResult) {
        Flow<K, V, R> flow = bed.atLeastOnce(input, output);
        flow = bed.exactlyOnce(input, output).matchedBy(ofInput, ofResult).inOrderForEachKey();
    }
}
