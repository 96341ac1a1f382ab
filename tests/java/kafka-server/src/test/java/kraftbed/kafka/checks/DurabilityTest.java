package kraftbed.kafka.checks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import kraftbed.kafka.causes.Exemption;
import kraftbed.kafka.causes.Leaders;
import kraftbed.kafka.causes.Promises;
import kraftbed.kafka.causes.Scope;
import kraftbed.kafka.settings.Configuration;
import kraftbed.kafka.settings.FeatureLevels;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.metadata.FeatureLevelRecord;
import org.apache.kafka.common.metadata.RegisterBrokerRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.image.MetadataImage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DurabilityTest {
    private static final String TOPIC = Topic.GROUP_METADATA_TOPIC_NAME;
    private static final String PARTITION = TOPIC + "-0";

    private final FakeRun run = new FakeRun();
    private final Durability durability = Durability.of(run);
    private MetadataImage image = Images.withTopic(MetadataImage.EMPTY, TOPIC);

    @BeforeEach
    void startCluster() {
        run.voters().forEach(this::startWithEmptyDisk);
    }

    @Test
    void aPartitionIsUnprotectedFromTheLossOfItsLastReplicaUntilAllAreInSync() {
        load(Images.inSync(TOPIC, 0));
        startWithEmptyDisk(0);
        load(Images.inSync(TOPIC, 0, 1));
        var loss = Map.of("event", "unprotected", "partition", new TopicPartition(TOPIC, 0), "offset", 0L, "condition",
            "the last replica in sync of " + PARTITION + " has lost data; its new leader, node 0, has lost its disk");
        assertEquals(List.of(loss), run.outputs);
        load(Images.inSync(TOPIC, 0, 1, 2));
        assertEquals(List.of(loss, Map.of("event", "protected", "partition", PARTITION)), run.outputs);
    }

    @Test
    void aDamagedLeaderIsNoExcuseIfAWholeReplicaWasInSync() {
        load(Images.inSync(TOPIC, 0, 1));
        startWithEmptyDisk(0);
        assertFalse(mayHaveLost(0));
    }

    @Test
    void aReplicaThatHasCaughtUpIsWholeAgain() {
        load(Images.inSync(TOPIC, 0, 2));
        startWithEmptyDisk(1);
        load(Images.inSync(TOPIC, 0, 1));
        startWithEmptyDisk(0);
        assertFalse(mayHaveLost(0));
    }

    @Test
    void aPowerLossDamagesOnlyAServerThatDoesNotSync() {
        load(Images.inSync(TOPIC, 0));
        run.flags.add("after_power_loss");
        restart(0);
        assertFalse(mayHaveLost(0));
        run.flags.add("without_syncs");
        restart(0);
        assertTrue(mayHaveLost(0));
    }

    @Test
    void eligibleReplicasBearOneUncleanStop() {
        useEligibleReplicas();
        run.id = 1;
        durability.onShutdown(run);
        restart(1);
        startWithEmptyDisk(0);
        assertFalse(mayHaveLost(0));
    }

    @Test
    void eligibleReplicasDoNotBearTwoUncleanStops() {
        useEligibleReplicas();
        restart(1);
        startWithEmptyDisk(0);
        assertTrue(mayHaveLost(0));
    }

    @Test
    void anUncleanElectionIsAnExcuseOnlyIfTheSettingsAllowIt() {
        load(Images.inSync(TOPIC, 0));
        load(Images.inSync(TOPIC, 1));
        while (!Configuration.electsUncleanly(run)) {
            run.settingsSeed++;
        }
        load(Images.inSync(TOPIC, 1, 2));
        load(Images.inSync(TOPIC, 2));
        assertFalse(mayHaveLost(0));
        load(Images.inSync(TOPIC, 0));
        assertEquals("unclean.leader.election.enable lets node 0 lead " + PARTITION,
            run.outputs.getFirst().get("condition"));
    }

    @Test
    void theOperatorCanAllowUncleanElections() {
        load(Images.inSync(TOPIC, 0));
        load(Images.setting(TOPIC, Promises.UNCLEAN_ELECTION, "true"));
        assertFalse(mayHaveLost(0));
        load(Images.inSync(TOPIC, 1));
        assertTrue(mayHaveLost(0));
    }

    @Test
    void aNewMinimumOfReplicasClearsTheEligibleReplicas() {
        useEligibleReplicas();
        load(Images.setting(TOPIC, Promises.MIN_IN_SYNC, "3"));
        startWithEmptyDisk(0);
        assertTrue(mayHaveLost(0));
    }

    @Test
    void aLossExemptsOnlyItsPartitionUntilSoonAfterAllReplicasAreInSync() {
        load(Images.inSync(TOPIC, 0));
        startWithEmptyDisk(0);
        run.passMinute();
        assertTrue(mayHaveLost(0));
        assertFalse(mayHaveLost(1));
        load(Images.inSync(TOPIC, 0, 1, 2));
        run.passMinute();
        assertFalse(mayHaveLost(0));
    }

    @Test
    void onlyATransactionFromTheTimeOfALossMayHang() {
        TopicPartition partition = new TopicPartition(TOPIC, 0);
        load(Images.inSync(TOPIC, 0));
        startWithEmptyDisk(0);
        Leaders.onImage(image);
        OpenTransactions.onReplica(partition, Map.of(5L, 1L));
        load(Images.inSync(TOPIC, 0, 1, 2));
        run.passMinute();
        OpenTransactions.onReplica(partition, Map.of(5L, 1L, 9L, 2L));
        assertTrue(OpenTransactions.mayHang(partition));
        OpenTransactions.onReplica(partition, Map.of(9L, 2L));
        assertFalse(OpenTransactions.mayHang(partition));
    }

    private static boolean mayHaveLost(int partition) {
        return Exemption.WRONG_SEARCH_BY_TIME.covers(Scope.of(new TopicPartition(TOPIC, partition)));
    }

    /** Only node 0 stays in sync. */
    private void useEligibleReplicas() {
        load(new FeatureLevelRecord().setName(FeatureLevels.ELIGIBLE_REPLICAS).setFeatureLevel((short) 1));
        load(Images.inSync(TOPIC, 0));
    }

    private void startWithEmptyDisk(int broker) {
        run.id = broker;
        durability.onStart(run, true);
        register(broker);
    }

    private void restart(int broker) {
        run.id = broker;
        durability.onStart(run, false);
        register(broker);
    }

    private void register(int broker) {
        load(new RegisterBrokerRecord().setBrokerId(broker).setBrokerEpoch(image.offset() + 1).setFenced(false));
    }

    private void load(ApiMessage record) {
        image = Images.after(image, record);
        durability.onImage(image);
    }
}
