package kraftbed.kafka.checks;

import static kraftbed.kafka.checks.Invocations.of;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import kraftbed.kafka.findings.OfShareWrites;
import org.apache.kafka.common.message.WriteShareGroupStateRequestData.PartitionData;
import org.junit.jupiter.api.Test;

class OfShareWritesTest {
    private record State(long startOffset, int deliveryCompleteCount) { }

    private record Shard(Map<String, State> shareStateMap) { }

    @Test
    void onlyALowerStartOffsetIsReplaced() throws Throwable {
        FakeRun run = new FakeRun();
        run.flags.add("keep_share_start");
        for (long start : List.of(-1L, 52L, 53L)) {
            assertEquals(new State(start, 1), written("stored", start));
        }
        assertEquals(new State(13, 1), written("new", 13));
        assertEquals(List.of(), run.findings);
        assertEquals(new State(52, 3), written("stored", 13));
    }

    private static Object written(String key, long start) throws Throwable {
        var write = new PartitionData().setStartOffset(start).setDeliveryCompleteCount(1);
        return OfShareWrites.write(of(() -> new State(write.startOffset(), write.deliveryCompleteCount()),
            new Shard(Map.of("stored", new State(52, 3))), write, key));
    }
}
