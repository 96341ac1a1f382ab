package kraftbed.kafka.checks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.List;
import kraftbed.kafka.causes.Scope;
import kraftbed.kit.Faults;
import kraftbed.kit.Node;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.BrokerHeartbeatResponseData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.RequestHeader;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TrafficTest {
    private final FakeRun run = new FakeRun();
    private final Traffic traffic = Traffic.of(run);
    private int correlation;

    @BeforeEach
    void endFaults() {
        traffic.endFaults();
    }

    @Test
    void aBrokerMayBeFencedUntilThreeOfItsHeartbeatsAreAccepted() {
        respond("1", brokerHeartbeat().setIsFenced(true), 3);
        respond("1", brokerHeartbeat(), 2);
        traffic.onFenced(1);
        assertEquals(List.of(), run.failures);
        respond("1", brokerHeartbeat(), 1);
        traffic.onFenced(2);
        traffic.onFenced(1);
        assertEquals(List.of("no healthy broker or member is fenced or refused: the controller fences broker 1, whose "
            + "heartbeats it has accepted since the faults"), run.failures);
    }

    @Test
    void aWatchedMemberMayBeAskedToRejoinButNotBeRefused() {
        traffic.watch("reader");
        for (Errors error : List.of(Errors.REBALANCE_IN_PROGRESS, Errors.UNKNOWN_MEMBER_ID)) {
            for (String member : List.of("reader", "other")) {
                respond(member, new HeartbeatResponseData(), 3);
                run.nowMs += 2000;
                respond(member, new HeartbeatResponseData().setErrorCode(error.code()), 1);
            }
        }
        assertEquals(List.of("no healthy broker or member is fenced or refused: the Heartbeat of the client reader "
            + "gets [UNKNOWN_MEMBER_ID], after 3 accepted ones since the faults, the last 2000 ms earlier"),
            run.failures);
    }

    @Test
    void anotherServerOrALateRequestMayGetARefusal() {
        ApiMessage refusal = brokerHeartbeat().setErrorCode(Errors.STALE_BROKER_EPOCH.code());
        respond("1", brokerHeartbeat(), 3);
        run.id = 2;
        respond("1", refusal, 1);
        respond("1", brokerHeartbeat(), 3);
        correlation = 0;
        respond("1", refusal, 1);
        assertEquals(List.of(), run.failures);
    }

    @Test
    void aDiskErrorExemptsOnlyItsOwnBroker() {
        respond("1", brokerHeartbeat(), 3);
        respond("2", brokerHeartbeat(), 3);
        run.touch(Faults.Kind.DISK, 1);
        traffic.onFenced(1);
        assertEquals(List.of(), run.failures);
        traffic.onFenced(2);
        assertEquals(1, run.failures.size());
    }

    @Test
    void nothingIsJudgedDuringTheFaults() {
        FakeRun withFaults = new FakeRun();
        respond("writer", new EndTxnResponseData(), 5);
        assertNull(Traffic.of(withFaults).repeatedRequest());
    }

    @Test
    void aRequestIsRepeatedIfItCameFiveTimesAndGoesOnDuringTheRest() {
        respond("writer", new EndTxnResponseData(), 4);
        assertNull(traffic.repeatedRequest());
        respond("writer", new EndTxnResponseData(), 1);
        assertNotNull(traffic.repeatedRequest());
        traffic.beginRest();
        assertNull(traffic.repeatedRequest());
        respond("writer", new EndTxnResponseData(), 1);
        assertEquals("the client writer repeats EndTxn without end: 6 times since the faults, last with the errors []",
            traffic.repeatedRequest());
    }

    @Test
    void aPeriodicRequestCountsOnlyWithErrorsAndMetadataNever() {
        MetadataResponseData ofDeleted = new MetadataResponseData();
        ofDeleted.topics().add(new MetadataResponseData.MetadataResponseTopic().setName("spare")
            .setErrorCode(Errors.UNKNOWN_TOPIC_OR_PARTITION.code()));
        respond("reader", ofDeleted, 5);
        respond("reader", new HeartbeatResponseData(), 5);
        assertNull(traffic.repeatedRequest());
        respond("reader", new HeartbeatResponseData().setErrorCode(Errors.NOT_COORDINATOR.code()), 5);
        assertNotNull(traffic.repeatedRequest());
    }

    @Test
    void addingADeletedTopicToATransactionIsAKnownFinding() {
        respond("writer",
            new AddPartitionsToTxnResponseData().setErrorCode(Errors.UNKNOWN_TOPIC_OR_PARTITION.code()), 5);
        assertNotNull(traffic.repeatedRequest());
        run.flags.add("allow_blocked_transaction");
        assertNull(traffic.repeatedRequest());
        assertEquals(List.of("deleted_topic_blocks_transaction"), run.findings);
    }

    private static BrokerHeartbeatResponseData brokerHeartbeat() {
        return new BrokerHeartbeatResponseData().setIsFenced(false);
    }

    /** The current node answers so many requests of the client. */
    private void respond(String client, ApiMessage response, int times) {
        ApiKeys key = ApiKeys.forId(response.apiKey());
        short version = key.latestVersion();
        for (int i = 0; i < times; i++) {
            RequestHeader header = new RequestHeader(key, version, client, correlation++);
            Scope scope = Scope.NONE.withClient(client).withGroup(key == ApiKeys.HEARTBEAT ? "readers" : null);
            Traffic.of(Node.current()).onResponse(header, Exchanges.parsed(response), () -> scope);
        }
    }
}
