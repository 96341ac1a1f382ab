package kraftbed.kafka.checks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.File;
import java.io.IOException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.storage.internals.log.AppendOrigin;
import org.apache.kafka.storage.internals.log.LogOffsetMetadata;
import org.apache.kafka.storage.internals.log.ProducerAppendInfo;
import org.apache.kafka.storage.internals.log.ProducerStateManager;
import org.apache.kafka.storage.internals.log.ProducerStateManagerConfig;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StableOffsetsTest {
    private final FakeRun run = new FakeRun();
    private ProducerStateManager producers;

    @BeforeEach
    void loadEmptyLog(@TempDir File folder) throws IOException {
        producers = new ProducerStateManager(new TopicPartition("orders", 0), folder, 1000,
            new ProducerStateManagerConfig(1000, false), Time.SYSTEM);
        StableOffsets.onLoaded(producers, 0);
    }

    @Test
    void eachReplicaFollowsItsOwnHighWatermark() {
        StableOffsets.onHighWatermarkUpdated(producers, 10);
        run.id = 1;
        StableOffsets.onLoaded(producers, 0);
        StableOffsets.onHighWatermarkUpdated(producers, 4);
        assertEquals(10, StableOffsets.of(0, "orders-0"));
        assertEquals(4, StableOffsets.of(1, "orders-0"));
        assertEquals(0, StableOffsets.of(0, "orders-1"));
    }

    @Test
    void anOpenTransactionHoldsItBack() {
        ProducerAppendInfo append = producers.prepareUpdate(1, AppendOrigin.CLIENT);
        append.appendDataBatch((short) 0, 0, 0, 0, new LogOffsetMetadata(6), 6, true);
        producers.update(append);
        StableOffsets.onHighWatermarkUpdated(producers, 4);
        assertEquals(4, StableOffsets.of(0, "orders-0"));
        StableOffsets.onHighWatermarkUpdated(producers, 10);
        assertEquals(6, StableOffsets.of(0, "orders-0"));
    }

    @Test
    void afterARestartOnlyTheStableRecordsOfALoadedLogCount() {
        StableOffsets.onHighWatermarkUpdated(producers, 10);
        StableOffsets.onStart(0);
        assertEquals(0, StableOffsets.of(0, "orders-0"));
        StableOffsets.onLoaded(producers, 12);
        assertEquals(10, StableOffsets.of(0, "orders-0"));
        StableOffsets.onStart(0);
        StableOffsets.onLoaded(producers, 7);
        assertEquals(7, StableOffsets.of(0, "orders-0"));
    }
}
