package kraftbed.kafka.causes;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import kraftbed.kafka.settings.Configuration;
import kraftbed.kit.Faults;
import kraftbed.kit.Node;
import kraftbed.kit.Subject;
import org.apache.kafka.common.TopicPartition;

/**
 * Says which parts of the cluster have been able to work from a true time until now, whatever has happened to the rest.
 *
 * <p>A machine is <i>healthy</i> if no fault has touched it. A server is <i>away</i> if it has exchanged no request
 * with another machine. A server that is neither can mislead clients, and can disturb elections.
 */
public record Health(long sinceMs) {
    /** The time in which Kafka must notice a server that is away, and do without the server. */
    public static long patienceMs() {
        return Reach.LONG.ms();
    }

    public static Health ofLast(long durationMs) {
        return new Health(Timeline.nowMs() - durationMs);
    }

    /** The calling server has got a request from this host. */
    public static void onRequest(String host) {
        String own = Node.host(Node.current().id());
        if (!host.equals(own)) {
            Timeline.note(Fact.CONTACT, new Subject("host", host));
            Timeline.note(Fact.CONTACT, new Subject("host", own));
        }
    }

    public boolean isHealthy(int machine) {
        return Stream.of(Faults.Kind.values())
            .noneMatch(kind -> kind != Faults.Kind.WRONG_CLOCK && Node.current().hasFault(kind, machine, sinceMs))
            && !has(Fact.LOCKOUT, Subject.instance(machine));
    }

    public boolean isAway(int server) {
        return !isHealthy(server) && !has(Fact.CONTACT, new Subject("host", Node.host(server)));
    }

    /** Whether the controllers can keep a leader. In an upgrade, no JVM knows enough. */
    public boolean hasQuorum() {
        Node node = Node.current();
        List<Integer> voters = node.voters();
        return Configuration.sharesMemory(node) && areHealthyOrAway(voters)
            && 2 * voters.stream().filter(this::isHealthy).count() > voters.size()
            && !Configuration.changesVoters(node);
    }

    /** Whether a client on this machine gets only current metadata. */
    public boolean serves(int machine) {
        return isHealthy(machine) && hasQuorum() && areHealthyOrAway(Node.current().observers());
    }

    /** Whether the partition has kept its leader, and enough healthy replicas in sync. */
    public boolean isAvailable(TopicPartition partition) {
        return Leaders.find(partition).filter(it -> it.hasLeader() && Arrays.stream(it.isr).allMatch(this::isHealthy)
            && it.isr.length >= Promises.minInSync(Leaders.image(), partition.topic(), it)).isPresent()
            && isUnchanged(partition) && !has(Fact.LOSS, Subject.partition(partition));
    }

    /** Whether the partition has kept its leader, its replicas, its replicas in sync, and their least number. */
    public boolean isUnchanged(TopicPartition partition) {
        return !has(Fact.CHANGED_PARTITION, Subject.partition(partition))
            && !Timeline.has(Fact.CHANGED_MIN_IN_SYNC, "", resource -> true, sinceMs);
    }

    public boolean hasAnyFault() {
        Node node = Node.current();
        return !Stream.concat(node.voters().stream(), node.observers().stream()).allMatch(this::isHealthy);
    }

    private boolean areHealthyOrAway(List<Integer> servers) {
        return servers.stream().allMatch(it -> isHealthy(it) || isAway(it));
    }

    private boolean has(Fact fact, Subject subject) {
        return Timeline.has(fact, "", subject::equals, sinceMs);
    }
}
