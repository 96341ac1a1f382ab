package kraftbed.application;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serde;

/**
 * A topic of the test.
 *
 * @param <K> its keys
 * @param <V> its values
 */
public final class Topic<K, V> extends Output<ConsumerRecord<K, V>> {
    final int partitions;
    final Serde<K> keys;
    final Serde<V> values;
    final Map<String, String> configs = new TreeMap<>();
    /** Null unless the test writes the topic. */
    IntFunction<ProducerRecord<K, V>> input;
    /** Null until the faults are over. */
    List<ConsumerRecord<K, V>> records;

    Topic(String name, int partitions, Serde<K> keys, Serde<V> values) {
        super(name);
        this.partitions = partitions;
        this.keys = keys;
        this.values = values;
    }

    /** The test writes this topic during and after the faults. Both functions get the number of a record, from 0. */
    public Topic<K, V> input(IntFunction<K> key, IntFunction<V> value) {
        return input(number -> new ProducerRecord<>(name, key.apply(number), value.apply(number)));
    }

    /** The same, for records with headers, timestamps or partitions. */
    public Topic<K, V> input(IntFunction<ProducerRecord<K, V>> record) {
        input = record;
        return this;
    }

    /** A setting of the topic, such as {@code cleanup.policy}. */
    public Topic<K, V> config(String key, String value) {
        configs.put(key, value);
        return this;
    }

    /** The committed records, for {@link Testbed#afterFaults}. Those of one partition are in their order. */
    public List<ConsumerRecord<K, V>> records() {
        Testbed.require(records != null, "a read of " + name + " before the faults", "that read in afterFaults");
        return List.copyOf(records);
    }

    /** The last committed value of each key, without the keys whose last value is null. */
    public Map<K, V> lastValues() {
        Map<K, V> last = new HashMap<>();
        records().forEach(record -> last.compute(record.key(), (key, former) -> record.value()));
        return last;
    }

    ConsumerRecord<K, V> decode(ConsumerRecord<byte[], byte[]> raw) {
        K key = raw.key() == null ? null : keys.deserializer().deserialize(name, raw.headers(), raw.key());
        V value = raw.value() == null ? null : values.deserializer().deserialize(name, raw.headers(), raw.value());
        return new ConsumerRecord<>(name, raw.partition(), raw.offset(), raw.timestamp(), raw.timestampType(),
            raw.serializedKeySize(), raw.serializedValueSize(), key, value, raw.headers(), raw.leaderEpoch());
    }

    @Override
    List<ConsumerRecord<K, V>> results() {
        return records;
    }

    @Override
    Object valueOf(ConsumerRecord<K, V> record) {
        return record.value();
    }

    @Override
    int partitionOf(ConsumerRecord<K, V> record) {
        return record.partition();
    }

    @Override
    String inWords(ConsumerRecord<K, V> record) {
        return pair(record.key(), record.value()) + " (offset " + record.offset() + " of " + name + "-"
            + record.partition() + ")";
    }
}
