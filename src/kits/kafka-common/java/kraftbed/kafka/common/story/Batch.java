package kraftbed.kafka.common.story;

import static kraftbed.kafka.common.release.Internals.call;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import kraftbed.kit.Subject;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.utils.Utils;

/** A batch of records in words. Kafka's classes of records have moved between releases, so this uses reflection. */
public record Batch(long offset, int leaderEpoch, String producer, List<Item> items, List<Subject> subjects) {
    private static final List<String> STATES = List.of("Empty", "Ongoing", "PrepareCommit", "PrepareAbort",
        "CompleteCommit", "CompleteAbort", "Dead", "PrepareEpochFence");
    private static final int ITEMS_SHOWN = 6;

    /** One record. The label fits into a cell of the page. The subject is null if no story follows the record. */
    public record Item(long offset, String label, String words, Subject subject) { }

    /** The topic is empty if a message has only its id. */
    public static List<Batch> all(String topic, Object records) {
        List<Batch> batches = new ArrayList<>();
        try {
            for (Object batch : records == null ? List.of() : (Iterable<?>) call(records, "batches")) {
                batches.add(of(topic, batch));
            }
        } catch (RuntimeException | NoSuchMethodError e) {
            // A broker serves a damaged file as it is. The story has the batches before the damage.
            return batches;
        }
        return batches;
    }

    public String words() {
        String shown = items.stream().limit(ITEMS_SHOWN).map(Item::words).collect(Collectors.joining(", "));
        return items.isEmpty() ? "an empty batch" : items.size() <= ITEMS_SHOWN ? shown
            : shown + " and " + (items.size() - ITEMS_SHOWN) + " more";
    }

    static Subject commit(String group, int partition, long offset) {
        return new Subject("commit", Map.of("group", group, "index", partition, "offset", offset));
    }

    /** Only transactional producers are followed. */
    static Subject transactional(long producer) {
        return new Subject("producer", producer);
    }

    static String producerInWords(long id, short epoch) {
        return "producer id " + id + ", epoch " + epoch;
    }

    static String commitInWords(String group, String partition, long offset) {
        return "offset " + offset + " of " + partition + " for the group " + group;
    }

    private static Batch of(String topic, Object batch) {
        boolean isMarker = (boolean) call(batch, "isControlBatch");
        List<Item> items = new ArrayList<>();
        ((Iterable<?>) batch).forEach(record -> items.add(isMarker ? marker(record) : item(topic, record)));
        List<Subject> subjects = new ArrayList<>(items.stream().map(Item::subject).filter(Objects::nonNull).toList());
        long id = (long) call(batch, "producerId");
        if ((boolean) call(batch, "isTransactional")) {
            subjects.add(transactional(id));
        }
        String sequence = isMarker ? "" : ", sequence " + call(batch, "baseSequence");
        String producer = " (" + producerInWords(id, (short) call(batch, "producerEpoch")) + sequence + ")";
        return new Batch((long) call(batch, "baseOffset"), (int) call(batch, "partitionLeaderEpoch"),
            id < 0 ? "" : producer, items, subjects);
    }

    /** The key of a marker has a version and a type. */
    private static Item marker(Object record) {
        ByteBuffer key = ((ByteBuffer) call(record, "key")).slice();
        String type = key.getShort(Short.BYTES) == 0 ? "ABORT" : "COMMIT";
        return new Item((long) call(record, "offset"), type, "the marker " + type, null);
    }

    private static Item item(String topic, Object record) {
        long offset = (long) call(record, "offset");
        var key = (ByteBuffer) call(record, "key");
        var value = (ByteBuffer) call(record, "value");
        if (topic.equals(Topic.TRANSACTION_STATE_TOPIC_NAME) && value != null) {
            return transactionState(offset, value.slice());
        } else if (topic.equals(Topic.GROUP_METADATA_TOPIC_NAME) && value != null && key.getShort() <= 1) {
            // The key has a version, the group, the topic and the partition. The value has a version and the offset.
            String group = string(key);
            String name = string(key);
            int index = key.getInt();
            String partition = name + "-" + index;
            long committed = value.slice().getLong(Short.BYTES);
            return new Item(offset, partition + ":" + committed, commitInWords(group, partition, committed),
                commit(group, index, committed));
        }
        // The workload puts the number of a tombstone into its only header.
        var headers = (Header[]) call(record, "headers");
        String text = value != null ? Utils.utf8(value) : headers.length == 1 ? Utils.utf8(headers[0].value()) : "";
        return text.matches("\\d{1,18}")
            ? new Item(offset, text, "value " + text, new Subject("value", Long.valueOf(text)))
            : new Item(offset, "", "a record", null);
    }

    /** In all versions, a TransactionLogValue begins with version, producer id, epoch, timeout and status. */
    private static Item transactionState(long offset, ByteBuffer value) {
        value.getShort();
        long id = value.getLong();
        String producer = producerInWords(id, value.getShort());
        value.getInt();
        String state = STATES.get(value.get());
        return new Item(offset, state, "the state " + state + " (" + producer + ")", transactional(id));
    }

    private static String string(ByteBuffer from) {
        byte[] bytes = new byte[from.getShort()];
        from.get(bytes);
        return Utils.utf8(bytes);
    }
}
