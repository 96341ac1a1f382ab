package kraftbed.kafka.events;

import static kraftbed.kafka.common.release.Internals.call;
import static kraftbed.kafka.common.release.Internals.valueOf;
import static kraftbed.kafka.common.release.Internals.valueOrNull;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftbed.kafka.common.story.BrokerEvent;
import kraftbed.kafka.common.story.Changes;
import kraftbed.kafka.common.story.Remarks;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;
import kraftbed.kit.Node;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.TopicImage;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.metadata.Replicas;

/** Reports each change of a partition that the controller has committed, with the request that has caused it. */
public final class Decisions {
    private static final String CONTROLLER = "org.apache.kafka.controller.";
    /** The event that this process's controller handles, or null. Each process has its own statics. */
    private static Object handled;

    /** The causes of the changes that any controller of the run has made. */
    private final Map<Version, String> causes = new HashMap<>();

    private record Version(Uuid topic, int partition, int epoch) { }

    private Decisions() { }

    @Around(CONTROLLER + "QuorumController$ControllerWriteEvent.run")
    public static Object handle(Invocation call) throws Throwable {
        handled = call.receiver();
        try {
            return call.proceed();
        } finally {
            handled = null;
        }
    }

    /** The active controller applies each record before it is committed. */
    @Around(CONTROLLER + "ReplicationControlManager.replay")
    public static Object apply(Invocation call) throws Throwable {
        Object result = call.proceed();
        if (handled != null && call.arguments()[0] instanceof PartitionChangeRecord change) {
            Decisions all = ofRun();
            Remarks.add(() -> {
                var now = (PartitionRegistration) call(call.receiver(), "getPartition", change.topicId(),
                    change.partitionId());
                all.causes.put(new Version(change.topicId(), change.partitionId(), now.partitionEpoch), cause());
                return null;
            });
        }
        return result;
    }

    /** Only the first server that loads an image calls this method. */
    public static void onImage(MetadataImage before, MetadataImage now) {
        Decisions all = ofRun();
        BrokerEvent.report(() -> now.topics().topicsByName().values().stream()
            .sorted(Comparator.comparing(TopicImage::name))
            .flatMap(topic -> new TreeMap<>(topic.partitions()).keySet().stream()
                .flatMap(index -> all.changed(topic, index, before.topics().getPartition(topic.id(), index)))));
    }

    private static Decisions ofRun() {
        return Node.current().shared(Decisions.class, Decisions::new);
    }

    /** The operation of an event is a lambda, which has captured the request. */
    private static String cause() {
        Object operation = valueOf(handled, "op");
        return Stream.of(operation.getClass().getDeclaredFields()).map(field -> valueOf(operation, field.getName()))
            .filter(it -> it instanceof ApiMessage message && message.apiKey() >= 0).findFirst()
            .map(request -> ApiKeys.forId(((ApiMessage) request).apiKey()).name
                + (valueOrNull(request, "brokerId") instanceof Integer broker ? " of n" + broker : ""))
            .orElse("the controller's " + valueOf(handled, "name"));
    }

    private Stream<BrokerEvent> changed(TopicImage topic, int index, PartitionRegistration before) {
        PartitionRegistration now = topic.partitions().get(index);
        if (now.equals(before)) {
            return Stream.of();
        }
        String partition = topic.name() + "-" + index;
        String cause = before == null ? "" : IntStream.rangeClosed(before.partitionEpoch + 1, now.partitionEpoch)
            .mapToObj(epoch -> causes.get(new Version(topic.id(), index, epoch))).filter(Objects::nonNull).distinct()
            .collect(Collectors.joining(" and "));
        String change = before == null ? " is created with leader n" + now.leader + " and replicas "
            + Changes.brief(now.replicas) : ": " + Changes.between(before, now);
        return Stream.of(new BrokerEvent("metadata").with("partition", partition)
            .with("leader", now.hasLeader() ? now.leader : null).with("epoch", now.leaderEpoch)
            .with("replicas", Replicas.toList(now.replicas)).with("in_sync", Replicas.toList(now.isr))
            .text(partition + change + (cause.isEmpty() ? "" : "; by " + cause)));
    }
}
