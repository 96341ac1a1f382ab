package kraftbed.kafka.checks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import kraftbed.kafka.causes.Health;
import kraftbed.kafka.causes.Leaders;
import kraftbed.kafka.causes.Promises;
import kraftbed.kafka.causes.Scope;
import kraftbed.kafka.settings.Catalog;
import kraftbed.kafka.settings.Draws;
import kraftbed.kit.Faults;
import kraftbed.kit.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.raft.LeaderAndEpoch;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StallsTest {
    private static final String TOPIC = "numbers";
    private static final Scope SEND = Scope.of(new TopicPartition(TOPIC, 0)).withClient("writer");

    private final FakeRun run = new FakeRun();
    private MetadataImage image = Images.withTopic(MetadataImage.EMPTY, TOPIC);

    /** Node 0 leads the partition, and node 1 the quorum. */
    @BeforeEach
    void startCluster() {
        Draws.install(new Catalog());
        Leaders.onImage(image);
        Leaders.onController(new LeaderAndEpoch(OptionalInt.of(1), 1));
        run.id = 1;
    }

    @Test
    void aServerThatIsAwayMustLoseEachOfItsRoles() {
        assertEquals(List.of(), stallsWithout());
        assertEquals(List.of("the election of a leader"), stallsWithout(0));
        assertEquals(List.of("the election of a controller", "a change of the replicas in sync"), stallsWithout(1));
    }

    @Test
    void nothingIsDemandedWithoutAMajority() {
        assertEquals(List.of(), stallsWithout(0, 2));
    }

    @Test
    void aFaultyServerWhoseRequestsArriveMayKeepItsRoles() {
        run.passMinute();
        run.touch(Faults.Kind.NETWORK, 0);
        Health.onRequest(Node.host(0));
        Stalls.judgeServers(run);
        assertEquals(List.of(), stalls());
    }

    @Test
    void aLeaderThatOnlyClientsReachMustBeReplacedButMayMisleadThem() {
        run.passMinute();
        run.touch(Faults.Kind.NETWORK, 0);
        run.id = 0;
        Health.onRequest(Node.host(3));
        Stalls.judgeServers(run);
        assertEquals(List.of("the election of a leader"), stalls());
        assertFalse(Health.ofLast(1000).serves(3));
    }

    @Test
    void onlyAHealthyReplicaMustCatchUp() {
        load(Images.inSync(TOPIC, 0, 1));
        assertEquals(List.of(), stallsWithout(2));
        assertEquals(List.of("a change of the replicas in sync"), stallsWithout());
    }

    @Test
    void aReassignmentDoesNotNeedTheReplicaThatItRemoves() {
        load(Images.inSync(TOPIC, 0, 1).setRemovingReplicas(List.of(2)));
        assertEquals(List.of("a reassignment"), stallsWithout(2));
    }

    @Test
    void aSendNeedsAsManyReplicasAsTheOperatorHasSet() {
        load(Images.inSync(TOPIC, 0, 1));
        stallsWithout(2);
        Stalls.onTimeout("Producer.send", SEND, run.nowMs);
        assertEquals(List.of("Producer.send"), stalls());
        load(Images.setting(TOPIC, Promises.MIN_IN_SYNC, "3"));
        stallsWithout(2);
        Stalls.onTimeout("Producer.send", SEND, run.nowMs);
        assertEquals(List.of(), stalls());
        assertTrue(Leaders.lacksReplicas(SEND.partition(), run.nowMs));
    }

    private List<String> stallsWithout(int... servers) {
        run.passMinute();
        IntStream.of(servers).forEach(it -> run.touch(Faults.Kind.STOP, it));
        Stalls.judgeServers(run);
        return stalls();
    }

    /** The tasks that have failed the run since the last call. */
    private List<String> stalls() {
        List<String> tasks = run.failures.stream().map(it -> it.replaceAll(".*healthy, in |:.*", "")).toList();
        run.failures.clear();
        return tasks;
    }

    private void load(ApiMessage record) {
        image = Images.after(image, record);
        Leaders.onImage(image);
    }
}
