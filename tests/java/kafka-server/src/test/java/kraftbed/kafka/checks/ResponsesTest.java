package kraftbed.kafka.checks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.OptionalInt;
import kraftbed.kafka.causes.Fact;
import kraftbed.kafka.causes.Incident;
import kraftbed.kafka.causes.Leaders;
import kraftbed.kafka.causes.Names;
import kraftbed.kafka.causes.Scope;
import kraftbed.kafka.causes.Timeline;
import kraftbed.kafka.settings.Catalog;
import kraftbed.kafka.settings.Draws;
import kraftbed.kit.Faults;
import kraftbed.kit.Subject;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthorizerNotReadyException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.raft.LeaderAndEpoch;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ResponsesTest {
    private static final Scope NUMBERS = Scope.of(new TopicPartition("numbers", 0)).withClient("writer");

    private final FakeRun run = new FakeRun();
    private MetadataImage image = MetadataImage.EMPTY;

    /** Node 0 has long led all partitions and the quorum. Node 3 is a broker without replicas. */
    @BeforeEach
    void startCluster() {
        for (String topic : List.of("numbers", Topic.GROUP_METADATA_TOPIC_NAME, Topic.TRANSACTION_STATE_TOPIC_NAME)) {
            image = Images.withTopic(image, topic);
        }
        Leaders.onImage(image);
        Leaders.onController(new LeaderAndEpoch(OptionalInt.of(0), 1));
        run.voters().forEach(it -> Timeline.begin(Fact.CONTACT_WITH_SERVER, Subject.instance(it)));
        run.observers.add(3);
        run.id = 4;
        Timeline.addClient(NUMBERS.client());
        run.id = 0;
        run.passMinute();
    }

    @Test
    void withoutACauseNoTypeOfRequestMayGetAnyError() {
        Draws.install(new Catalog());
        List<String> allowed = new ArrayList<>();
        for (ApiKeys key : ApiKeys.values()) {
            for (Errors error : EnumSet.complementOf(EnumSet.of(Errors.NONE))) {
                Scope scope = NUMBERS.withClient(key + " " + error).withGroup("readers");
                if (key.hasValidVersion()
                    && Incident.ofResponse(key.messageType.newRequest(), error, scope, run.nowMs).isAllowed()) {
                    allowed.add(key + " " + error);
                }
                run.passMinute();
            }
        }
        // That request has no member id.
        assertEquals(List.of("JOIN_GROUP MEMBER_ID_REQUIRED"), allowed);
    }

    @Test
    void aFailureNamesTheSubjectsAndTheMissingCauses() {
        produce(null, Errors.KAFKA_STORAGE_ERROR);
        assertEquals(1, run.failures.size());
        assertTrue(run.failures.getFirst().startsWith("each error in a response has a cause, in Produce: the server "
            + "answers KAFKA_STORAGE_ERROR (client writer, partition numbers-0). At this time, the run has none of "
            + "this error's causes: a disk error at the servers concerned"), run.failures.getFirst());
    }

    @Test
    void aFaultCountsOnlyAtTheMachinesConcernedAndForABoundedTime() {
        run.touch(Faults.Kind.STOP, 3);
        run.touch(Faults.Kind.NETWORK, 5);
        assertFalse(produce(null, Errors.NOT_ENOUGH_REPLICAS));
        run.touch(Faults.Kind.STOP, 2);
        assertTrue(produce(null, Errors.NOT_ENOUGH_REPLICAS));
        assertFalse(produce(null, Errors.UNKNOWN_SERVER_ERROR));
        run.passMinute();
        assertFalse(produce(null, Errors.NOT_ENOUGH_REPLICAS));
    }

    @Test
    void anErrorIsNoCauseOfItsOwnRepetition() {
        run.flags.add("await_first_batch");
        for (Errors error : List.of(Errors.NOT_ENOUGH_REPLICAS, Errors.OUT_OF_ORDER_SEQUENCE_NUMBER)) {
            run.passMinute();
            run.touch(Faults.Kind.NETWORK, 0);
            int allowed = 0;
            do {
                Timeline.note(Fact.TRANSACTION_BOUNDARY, Scope.NONE.withTransactionalId("orders").transactionalId());
                run.nowMs += 100;
            } while (produce("orders", error) && ++allowed < 200);
            assertEquals(80, allowed, error + " in the 8 seconds after the fault");
        }
    }

    @Test
    void onlyATransactionMayGetTheErrorsOfTransactions() {
        run.touch(Faults.Kind.NETWORK, 0);
        assertFalse(produce(null, Errors.INVALID_TXN_STATE));
        assertTrue(produce("orders", Errors.INVALID_TXN_STATE));
    }

    @Test
    void aClientThatWasIdleNoticesANewLeaderOnce() {
        Leaders.onImage(Images.after(image, Images.inSync("numbers", 1, 0, 2)));
        run.id = 1;
        run.passMinute();
        assertTrue(produce(null, Errors.FENCED_LEADER_EPOCH));
        run.passMinute();
        assertFalse(produce(null, Errors.FENCED_LEADER_EPOCH));
    }

    @Test
    void aKnownExceptionAllowsAnUnknownErrorOnlyForTheRequestsOfItsTime() {
        run.flags.add("allow_unready_authorizer");
        run.touch(Faults.Kind.STOP, 0);
        Exceptions.onLogged("ControllerApis", "", new AuthorizerNotReadyException());
        assertTrue(produce(null, Errors.UNKNOWN_SERVER_ERROR));
        run.nowMs++;
        assertFalse(produce(null, Errors.UNKNOWN_SERVER_ERROR));
    }

    @Test
    void aProduceMayBeUnattemptedOnlyIfItsTransactionHasAnUnknownPartition() {
        run.flags.add("allow_unattempted_produce");
        Timeline.note(Fact.ERROR, "UnknownTopicOrPartition", Scope.NONE.withTransactionalId("orders"));
        assertFalse(produce("payments", Errors.OPERATION_NOT_ATTEMPTED));
        assertTrue(produce("orders", Errors.OPERATION_NOT_ATTEMPTED));
        assertEquals(List.of("produce_is_not_attempted"), run.findings);
        run.passMinute();
        assertFalse(produce("orders", Errors.OPERATION_NOT_ATTEMPTED));
    }

    @Test
    void aTransactionMayBeBlockedOnlyByAPartitionThatDoesNotExist() {
        run.flags.add("allow_blocked_transaction");
        for (String topic : List.of("numbers", "deleted")) {
            assertEquals(topic.equals("deleted"), Incident.ofResponse(new AddPartitionsToTxnRequestData(),
                Errors.UNKNOWN_TOPIC_OR_PARTITION, NUMBERS.withTopic(topic).withTransactionalId("orders"), run.nowMs)
                .isAllowed());
        }
    }

    @Test
    void aRequestNeedsAnAnswerAfterItsOwnWaitUnlessAFaultHasTouchedIt() {
        Exchanges.receive("early", 1, new FetchRequestData());
        run.touch(Faults.Kind.DELAY, 0);
        run.passMinute();
        Exchanges.receive("silent", 1, new ProduceRequestData().setAcks((short) 0));
        Exchanges.receive("patient", 1, new FetchRequestData().setMaxWaitMs(60_000));
        Exchanges.receive("reader", 7, new FetchRequestData());
        run.passMinute();
        produce(null, Errors.NONE);
        assertEquals(List.of("a server answers each request, in Fetch: node 0 has not answered request 7 (client "
            + "reader) for 60000 ms, without a fault at the machines concerned"), run.failures);
    }

    @Test
    void aRequestMayWaitOnlyForTheShareCoordinatorOfItsOwnGroup() {
        for (String group : List.of(Names.SHARERS, Names.SPARE_SHARERS)) {
            var part = new DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup();
            Exchanges.receive("admin of " + group, 1,
                new DescribeShareGroupOffsetsRequestData().setGroups(List.of(part.setGroupId(group))));
        }
        Timeline.note(Fact.ERROR, "CoordinatorNotAvailable", Scope.NONE.withGroup(Names.SHARERS));
        run.passMinute();
        produce(null, Errors.NONE);
        assertEquals(1, run.failures.size());
        assertTrue(run.failures.get(0).contains("group " + Names.SPARE_SHARERS));
    }

    /** Returns whether the run goes on. */
    private boolean produce(String transactionalId, Errors error) {
        int failures = run.failures.size();
        ProduceResponseData response = new ProduceResponseData();
        response.responses().add(new ProduceResponseData.TopicProduceResponse()
            .setTopicId(image.topics().getTopic("numbers").id()).setPartitionResponses(
                List.of(new ProduceResponseData.PartitionProduceResponse().setErrorCode(error.code()))));
        Exchanges.answer("writer", new ProduceRequestData().setAcks((short) -1).setTransactionalId(transactionalId),
            response);
        return run.failures.size() == failures;
    }
}
