package kraftbed.application;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import kraftbed.kafka.common.findings.OfClients;
import kraftbed.kafka.common.release.Internals;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;
import org.apache.kafka.clients.producer.internals.ProducerBatch;

/**
 * Recognises the causes of those known defects of Kafka's clients that have no workaround here. A failure names the
 * defects that its run has met. A defect that a later release has fixed gets no workaround, because users can upgrade.
 */
public final class ClientDefects {
    private static final String STREAMS = "org.apache.kafka.streams.";
    /** The state managers of this process whose task was active, and has become a standby. */
    private static final List<Object> ONCE_ACTIVE = new ArrayList<>();

    private ClientDefects() { }

    @Around(value = STREAMS + "processor.internals.ProcessorStateManager.transitionTaskType", isOptional = true)
    public static Object changeTypeOfTask(Invocation call) throws Throwable {
        if (call.arguments()[0].toString().equals("STANDBY")) {
            ONCE_ACTIVE.add(call.receiver());
        } else if (ONCE_ACTIVE.contains(call.receiver()) && !clearsCaches()) {
            Run.current().tell(new Event.Trouble(), "makes a standby task active again, with its outdated cache");
            Run.current().hints.add("This run has met KAFKA-14172, a defect of Kafka Streams before 3.4.1: "
                + "a task that becomes active again reads old values from its cache. Upgrade kafka-streams");
        }
        return call.proceed();
    }

    @Around("org.apache.kafka.clients.producer.internals.TransactionManager.handleCompletedBatch")
    public static Object onAcknowledged(Invocation call) throws Throwable {
        var batch = (ProducerBatch) call.arguments()[0];
        Object entry = OfClients.entryOf(call.receiver(), Internals.valueOf(batch, "topicPartition"));
        if (entry != null && batch.baseSequence() > 0 && OfClients.batchesOf(entry).stream()
            .anyMatch(open -> open.baseSequence() == 0 && open.producerEpoch() == batch.producerEpoch())) {
            Run.current().hints.add("This run has met first_batch_is_overtaken, a defect of Kafka: a producer's "
                + "second batch is written before its first. max.in.flight.requests.per.connection=1 avoids that");
        }
        return call.proceed();
    }

    private static boolean clearsCaches() throws ClassNotFoundException {
        return Stream.of(Class.forName(STREAMS + "state.internals.CachedStateStore").getMethods())
            .anyMatch(method -> method.getName().equals("clearCache"));
    }
}
