package kraftbed.kafka.clients;

import java.util.List;
import java.util.Map;
import kraftbed.kafka.events.Event;
import kraftbed.kafka.events.Event.Outcome;
import kraftbed.kafka.settings.Configuration;
import kraftbed.kit.Node;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;

/** Reports one commit of offsets. If its client loses a connection meanwhile, a copy of it may still be on its way. */
final class Commit {
    private final long id;
    private final Metric closedConnections;
    private final Object closedBefore;
    private final List<Run.Register> registers;
    private final boolean isTransactional;
    private final long beganMs = System.currentTimeMillis();

    /** The transaction may be null. */
    Commit(Node machine, String group, Map<TopicPartition, OffsetAndMetadata> offsets, Long transaction,
        Map<MetricName, ? extends Metric> metrics) {
        Run run = Run.of(machine);
        id = run.nextId();
        closedConnections = metrics.values().stream()
            .filter(metric -> metric.metricName().name().equals("connection-close-total")).findAny().orElseThrow();
        closedBefore = closedConnections.metricValue();
        if (run.groups.add(group)) {
            new Event("group").with("group", group)
                .with("partition", Configuration.partitionFor(machine, Topic.GROUP_METADATA_TOPIC_NAME, group))
                .report();
        }
        registers = offsets.keySet().stream().map(partition -> new Run.Register(group, partition)).toList();
        isTransactional = transaction != null;
        offsets.forEach((partition, at) -> {
            new Event("committing").with("commit", id).with("group", group).with("partition", partition)
                .with("offset", at.offset()).with("transaction", transaction).report();
        });
    }

    void end(boolean isAcknowledged) {
        if (isAcknowledged && !isTransactional) {
            registers.forEach(register -> Run.of(Node.current()).committedMs.put(register, beganMs));
        }
        new Event("committed").with("commit", id).with(isAcknowledged ? Outcome.OK : Outcome.UNKNOWN)
            .with("may_repeat", !closedBefore.equals(closedConnections.metricValue())).report();
    }
}
