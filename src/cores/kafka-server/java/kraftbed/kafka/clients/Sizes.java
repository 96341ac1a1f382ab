package kraftbed.kafka.clients;

import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import kraftbed.kafka.settings.Limit;
import kraftbed.kit.Node;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Gives some records and offsets a size just below, at or beyond a {@link Limit}. */
final class Sizes {
    /** A producer's estimate of a record, or a codec's frame, adds at most so many bytes. */
    private static final int OVERHEAD_MAX = 40;
    private static final int BATCH_HEADER = 61;
    private static final String PADDING = "p";
    private static final List<Limit> OF_RECORDS = List.of(Limit.TOPIC_BATCH, Limit.REQUEST, Limit.PRODUCER_BUFFER);
    /** The small values that the settings of batches, fetches and buffers have. */
    private static final List<Integer> COMMON = List.of(256, 512, 1024);

    private Sizes() { }

    /** Adds a header, so that a batch with only this record is near a limit, or fills a part of the limit. */
    static void pad(ProducerRecord<String, String> record) {
        int limit = Run.draw(Stream.concat(OF_RECORDS.stream().flatMap(it -> it.drawn().stream()),
            Stream.of(Run.draw(COMMON))).toList());
        int size = !Run.oneIn(3) ? Run.near(limit) : limit / (2 + Run.below(2));
        int length = size;
        while (length > 0 && ofBatch(record, ofField(PADDING.length()) + ofField(length)) > size) {
            length--;
        }
        byte[] padding = new byte[length];
        // Zeros compress well, and so mislead the producer's estimate for the next batch.
        if (Run.oneIn(2)) {
            ThreadLocalRandom.current().nextBytes(padding);
        }
        record.headers().add(PADDING, padding);
    }

    /** The bytes of an uncompressed batch with only this record. */
    static int of(ProducerRecord<String, String> record) {
        return ofBatch(record, Stream.of(record.headers().toArray())
            .mapToInt(it -> ofField(it.key().length()) + ofField(it.value().length)).sum());
    }

    static boolean mayBeTooLarge(int size) {
        return OF_RECORDS.stream().anyMatch(it -> it.isExceededBy(size + OVERHEAD_MAX));
    }

    static boolean isTooLargeForProducer(int size) {
        return Limit.REQUEST.isExceededBy(size) || Limit.PRODUCER_BUFFER.isExceededBy(size);
    }

    /** The metadata for the commit of an offset. */
    static String drawMetadata() {
        return Limit.OFFSET_METADATA.drawn().filter(it -> !Run.of(Node.current()).isEnding && Run.oneIn(2))
            .map(limit -> "m".repeat(Run.near(limit))).orElse("");
    }

    /** Attributes, timestamp, offset and the number of headers take one byte each. */
    private static int ofBatch(ProducerRecord<String, String> record, int headerBytes) {
        return BATCH_HEADER + ofField(4 + headerBytes
            + Stream.of(record.key(), record.value()).mapToInt(it -> ofField(it == null ? 0 : it.length())).sum());
    }

    /** A field of less than 8 KiB, with its length as a varint. */
    private static int ofField(int length) {
        return length + (length < 64 ? 1 : 2);
    }
}
