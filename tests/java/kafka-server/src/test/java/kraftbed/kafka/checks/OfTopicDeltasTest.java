package kraftbed.kafka.checks;

import static kraftbed.kafka.checks.Invocations.of;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.List;
import java.util.Map;
import kraftbed.kafka.findings.OfTopicDeltas;
import org.junit.jupiter.api.Test;

class OfTopicDeltasTest {
    private record Image(Map<Integer, String> topicsById) { }

    private record Delta(Image image, Map<String, Integer> createdTopics, Map<Integer, String> changedTopics) { }

    @Test
    void onlyATopicThatTheDeltaHasCreatedAndDeletedIsSkipped() throws Throwable {
        new FakeRun().flags.add("skip_deleted_topic");
        var delta = new Delta(new Image(Map.of(1, "old")), Map.of("new", 2, "deleted", 3), Map.of(2, "new"));
        for (int topic : List.of(1, 2, 4)) {
            assertEquals("cleared", OfTopicDeltas.clearEligibleLeaders(of(() -> "cleared", delta, topic)));
        }
        assertNull(OfTopicDeltas.clearEligibleLeaders(of(() -> "cleared", delta, 3)));
    }
}
