package kraftbed.kafka.clients;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import kraftbed.kit.Node;
import kraftbed.kit.Subject;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/** The memory that all clients of a run share. */
final class Run {
    /** Keeps all records. Groups read it. */
    static final String NUMBERS = "numbers";
    /** Has one record for each record of {@link #NUMBERS} that was processed. */
    static final String RESULTS = "results";

    /** The number of partitions of each topic that is known to exist, and that no client has asked to delete. */
    final Map<String, Integer> topics = new TreeMap<>();
    /** The groups in which offsets may have been committed. */
    final Set<String> groups = new TreeSet<>();
    /** The groups that have members, by their names. */
    final Map<String, Group> models = new TreeMap<>();
    /** For each partition of {@link #NUMBERS}: the offset behind the last committed record that a consumer has got. */
    final Map<TopicPartition, Long> readEnds = new HashMap<>();
    /** The topics to which the operator has given a short retention. */
    final Set<String> shortened = new HashSet<>();
    final Map<String, Progress> progress = new TreeMap<>();
    /** By their client ids. */
    final Map<String, RecordWriter> writers = new HashMap<>();
    /** The time at which the last acknowledged commit of each offset began. */
    final Map<Register, Long> committedMs = new HashMap<>();
    /** The records that the share group has got, and each confirmed acknowledgement. */
    final Set<Place> shared = new HashSet<>();
    final Map<Place, Moment> finishedShares = new HashMap<>();
    /** The true time at which the share group last got a record of each partition. */
    final Map<TopicPartition, Long> sharedMs = new HashMap<>();
    final List<Operator.Change> changes = new ArrayList<>();
    /** Whether the faults are over, and whether the final check has passed. */
    boolean isEnding;
    boolean isChecked;
    /** The subjects of the problem that the final check waits for. */
    List<Subject> suspects = List.of();
    /** The HMAC of the last delegation token. */
    byte[] token = {0};
    private long ids;

    record Register(String group, TopicPartition partition) { }

    /** An id of the run, which orders events, and the true time. */
    record Moment(long id, long ms) { }

    record Place(TopicPartition partition, long offset) {
        static Place of(ConsumerRecord<String, String> record) {
            return new Place(RecordReader.partitionOf(record), record.offset());
        }

        @Override
        public String toString() {
            return "offset " + offset + " of " + partition;
        }
    }

    static Run of(Node machine) {
        return machine.shared(Run.class, Run::new);
    }

    /** Notes the subjects of a problem of the final check, and returns the problem. */
    String about(String problem, Subject... subjects) {
        suspects = List.of(subjects);
        return problem;
    }

    /** For records, clients, transactions and commits. */
    long nextId() {
        return ids++;
    }

    List<TopicPartition> partitionsOf(String topic) {
        return IntStream.range(0, topics.get(topic)).mapToObj(number -> new TopicPartition(topic, number)).toList();
    }

    List<TopicPartition> partitions() {
        return topics.keySet().stream().flatMap(topic -> partitionsOf(topic).stream()).toList();
    }

    /** Half of all records go to {@link #NUMBERS}, at whose leaders the scenarios aim. */
    TopicPartition drawPartition() {
        return draw(oneIn(2) ? partitionsOf(NUMBERS)
            : partitions().stream().filter(partition -> !partition.topic().equals(RESULTS)).toList());
    }

    static <T> T draw(List<T> choices) {
        return choices.get(below(choices.size()));
    }

    static int below(int bound) {
        return ThreadLocalRandom.current().nextInt(bound);
    }

    /** Just below, at or just beyond a limit. */
    static int near(int limit) {
        return limit - 1 + below(3);
    }

    static boolean oneIn(int odds) {
        return below(odds) == 0;
    }
}
