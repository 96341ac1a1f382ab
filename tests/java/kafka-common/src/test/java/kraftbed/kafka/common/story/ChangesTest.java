package kraftbed.kafka.common.story;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class ChangesTest {
    private record State(int[] isr, int[] elr, int leader, int partitionEpoch, List<String> fieldOfLaterRelease) { }

    @Test
    void eachFieldThatDiffersIsNamedWithBothValues() {
        State before = new State(new int[] {1, 2}, new int[] {3}, 1, 7, List.of());
        State now = new State(new int[] {1, 2}, new int[0], -1, 8, List.of("a"));
        assertEquals("leader n1 → none, eligible leaders [n3] → [], field of later release [] → [a]",
            Changes.between(before, now));
        assertEquals("", Changes.between(now, now));
    }

    @Test
    void theFirstAssignmentOfADirectoryIsAChange() {
        record Replicas(Uuid... directories) { }

        assertEquals("a replica's log folder changes",
            Changes.between(new Replicas(Uuid.ZERO_UUID), new Replicas(new Uuid(1, 0))));
    }

    @Test
    void aFirstStateHasOnlyTheFieldsThatAreSet() {
        assertEquals("in-sync replicas [n2]", Changes.between(null, new State(new int[] {2}, new int[0], -1, 0, null)));
    }
}
