package kraftbed.kafka.checks;

import static kraftbed.kafka.checks.Invocations.of;
import static kraftbed.kafka.common.release.Internals.valueOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import kraftbed.kafka.findings.OfSplits;
import org.apache.kafka.clients.producer.internals.ProducerBatch;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class OfSplitsTest {
    private static final int LARGE = 500;
    private static final int TINY = 3;

    private record Holder(Object incomplete) { }

    @Test
    void onlyAPartOfTheSmallestSizeRefusesTheLastRecord() throws Throwable {
        new FakeRun().flags.add("separate_last_record");
        ProducerBatch whole = part(1024, LARGE, TINY);
        int smallest = (int) valueOf(whole, "maxRecordSize");
        OfSplits.split(of(() -> null, whole, smallest));
        assertEquals(1, whole.split(smallest).size(), "Kafka keeps both records together");
        assertFalse(takesTinyRecord(part(smallest, LARGE)));
        assertTrue(takesTinyRecord(part(smallest + 1, LARGE)));
    }

    @Test
    @Timeout(30)
    void aFixedReleaseMustHalveAndAwaitItsPartsItself() throws Throwable {
        FakeRun run = new FakeRun();
        run.flags.addAll(List.of("halve_split_batch", "await_split_batches"));
        ProducerBatch open = part(2048, LARGE, LARGE);
        OfSplits.split(of(() -> null, open, 2048));
        OfSplits.awaitFlush(of(() -> null, new Holder(new Holder(Set.of(open)))));
        assertEquals(List.of(), run.findings);
    }

    private static boolean takesTinyRecord(ProducerBatch part) throws Throwable {
        return (boolean) OfSplits.appendToPart(
            of(() -> true, part, 0L, null, ByteBuffer.allocate(TINY), new Header[0]));
    }

    private static ProducerBatch part(int room, int... values) {
        var builder = MemoryRecords.builder(ByteBuffer.allocate(room), Compression.NONE, TimestampType.CREATE_TIME, 0);
        var batch = new ProducerBatch(new TopicPartition("numbers", 0), builder, 0, true);
        for (int bytes : values) {
            batch.tryAppend(0, null, new byte[bytes], new Header[0], null, 0);
        }
        return batch;
    }
}
