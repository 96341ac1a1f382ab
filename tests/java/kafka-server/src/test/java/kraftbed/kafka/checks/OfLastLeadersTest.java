package kraftbed.kafka.checks;

import static kraftbed.kafka.checks.Invocations.of;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import java.util.List;
import kraftbed.kafka.findings.OfLastLeaders;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.metadata.PartitionRegistration;
import org.junit.jupiter.api.Test;

class OfLastLeadersTest {
    @Test
    void onlyAClearedPartitionWithoutALeaderKeepsItsLastLeader() throws Throwable {
        new FakeRun().flags.add("keep_last_leader");
        assertArrayEquals(new int[] {1}, maybeClearElr(-1).lastKnownElr);
        assertArrayEquals(new int[] {}, maybeClearElr(-1).elr);
        assertArrayEquals(new int[] {}, maybeClearElr(0).lastKnownElr);
        assertArrayEquals(new int[] {}, forget(-1).lastKnownElr);
    }

    /** Has the name of Kafka's method. */
    private static PartitionRegistration maybeClearElr(int leader) throws Throwable {
        return forget(leader);
    }

    private static PartitionRegistration forget(int leader) throws Throwable {
        var partition = new PartitionRegistration(new PartitionRecord().setReplicas(List.of(0, 1)).setLeader(leader)
            .setIsr(leader < 0 ? List.of() : List.of(leader))
            .setEligibleLeaderReplicas(List.of(1)).setLastKnownElr(List.of(1)));
        var change = new PartitionChangeRecord().setEligibleLeaderReplicas(List.of()).setLastKnownElr(List.of());
        return (PartitionRegistration) OfLastLeaders.merge(of(() -> partition.merge(change), partition, change));
    }
}
