package kraftbed.kafka.checks;

import java.util.Arrays;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftbed.kafka.causes.Exemption;
import kraftbed.kafka.causes.Health;
import kraftbed.kafka.causes.Leaders;
import kraftbed.kafka.causes.Scope;
import kraftbed.kafka.causes.Timeline;
import kraftbed.kit.Node;
import kraftbed.kit.Sometimes;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.metadata.Replicas;

/**
 * Judges progress at any time of a run: a task must end if all that the task needs has been {@link Health healthy} for
 * long enough. This class knows the tasks of servers, and the needs of calls. Each group reports its own stalls.
 */
public final class Stalls {
    private static final Rule PROGRESSES = new Rule("a task ends while all that it needs is healthy");
    private static final Sometimes JUDGES_IN_FAULT = new Sometimes("progress is demanded while a server has a fault");
    /** These calls need no particular server, except for leaders and coordinators. */
    private static final Pattern CALLS = Pattern.compile("Producer.(send|.*Transactions?)|Consumer.commitSync"
        + "|Admin.((create|delete|list)Topics|createPartitions|alterPartitionReassignments|alterConsumerGroupOffsets)");

    private long judgedMs;

    private Stalls() { }

    /** Fails the run. The needs of the task have had this health. */
    public static void report(String task, Scope scope, Health health, String problem) {
        PROGRESSES.breaksIn(task, scope, problem + ", although all that this needs has been healthy for "
            + (Timeline.nowMs() - health.sinceMs()) + " ms");
    }

    /** A call has used up its whole timeout. A plain send needs one partition, and other calls may need all. */
    static void onTimeout(String method, Scope scope, long beganMs) {
        Node machine = Node.current();
        // The client may have to give up a request to a server that is away, and then a connection.
        Health health = new Health(beganMs - 2 * machine.requestTimeout().toMillis());
        Stream<TopicPartition> others =
            scope.partition() != null && scope.transactionalId() == null ? Stream.of() : Leaders.partitions();
        if (CALLS.matcher(method).matches() && health.serves(machine.id())
            && Stream.concat(Stream.ofNullable(scope.partition()), others).allMatch(health::isAvailable)
            && !Exemption.STALLED_CALL.covers(scope, beganMs)) {
            report(method, scope, health, "the call times out (" + scope + ")");
        }
    }

    /** Call it often, on any server. */
    static void judgeServers(Node node) {
        Stalls all = node.shared(Stalls.class, Stalls::new);
        if (node.trueTimeMs() - all.judgedMs < node.electionTimeout().toMillis()) {
            return;
        }
        all.judgedMs = node.trueTimeMs();
        Health health = Health.ofLast(Health.patienceMs());
        if (health.hasQuorum()) {
            PROGRESSES.holds();
            JUDGES_IN_FAULT.happensIf(health.hasAnyFault());
            int controller = Leaders.of(Topic.CLUSTER_METADATA_TOPIC_PARTITION);
            if (health.isAway(controller)) {
                report("the election of a controller", Scope.NONE, health, "no controller replaces node " + controller);
            }
            Leaders.partitions().filter(health::isUnchanged)
                .forEach(it -> Leaders.find(it).ifPresent(state -> judge(it, state, health)));
        }
    }

    private static void judge(TopicPartition partition, PartitionRegistration state, Health health) {
        Scope scope = Scope.of(partition);
        if (!state.hasLeader() || health.isAway(state.leader)) {
            Arrays.stream(state.isr).filter(health::isHealthy).findFirst().ifPresent(it ->
                report("the election of a leader", scope, health, "replica " + it + " does not lead " + partition));
            return;
        } else if (!health.isHealthy(state.leader)) {
            return;
        }
        for (int replica : state.replicas) {
            boolean isInSync = Replicas.contains(state.isr, replica);
            if (isInSync ? health.isAway(replica) : health.isHealthy(replica)) {
                report("a change of the replicas in sync", scope, health,
                    "replica " + replica + " of " + partition + (isInSync ? " stays in sync" : " stays out of sync"));
            }
        }
        int[] target = Replicas.copyWithout(state.replicas, state.removingReplicas);
        if (state.addingReplicas.length + state.removingReplicas.length > 0
            && Replicas.contains(Replicas.toList(state.isr), target)) {
            report("a reassignment", scope, health, "the reassignment of " + partition + " does not end");
        }
    }
}
