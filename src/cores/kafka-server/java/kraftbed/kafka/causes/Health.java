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
 * with another server. A server that is neither can disturb elections.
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
        Subject own = Subject.instance(Node.current().id());
        Subject peer = servers().filter(it -> Node.host(it).equals(host)).map(Subject::instance).findAny().orElse(null);
        if (peer == null) {
            Timeline.note(Fact.CONTACT_WITH_CLIENT, own);
        } else if (!peer.equals(own)) {
            Timeline.note(Fact.CONTACT_WITH_SERVER, peer);
            Timeline.note(Fact.CONTACT_WITH_SERVER, own);
        }
    }

    public boolean isHealthy(int machine) {
        return Stream.of(Faults.Kind.values())
            .noneMatch(kind -> kind != Faults.Kind.WRONG_CLOCK && Node.current().hasFault(kind, machine, sinceMs))
            && !has(Fact.LOCKOUT, Subject.instance(machine));
    }

    public boolean isAway(int server) {
        return !isHealthy(server) && !has(Fact.CONTACT_WITH_SERVER, Subject.instance(server));
    }

    /** Whether the controllers can keep a leader. In an upgrade, no JVM knows enough. */
    public boolean hasQuorum() {
        Node node = Node.current();
        List<Integer> voters = node.voters();
        return Configuration.sharesMemory(node) && voters.stream().allMatch(it -> isHealthy(it) || isAway(it))
            && 2 * voters.stream().filter(this::isHealthy).count() > voters.size()
            && !Configuration.changesVoters(node);
    }

    /** Whether a client on this machine gets only current metadata. */
    public boolean serves(int machine) {
        return isHealthy(machine) && hasQuorum() && servers()
            .allMatch(it -> isHealthy(it) || isAway(it) && !has(Fact.CONTACT_WITH_CLIENT, Subject.instance(it)));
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
        return !servers().allMatch(this::isHealthy);
    }

    private static Stream<Integer> servers() {
        return Stream.concat(Node.current().voters().stream(), Node.current().observers().stream());
    }

    private boolean has(Fact fact, Subject subject) {
        return Timeline.has(fact, "", subject::equals, sinceMs);
    }
}
