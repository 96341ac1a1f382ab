package kraftbed.kafka.clients;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import kraftbed.kafka.causes.Fact;
import kraftbed.kafka.causes.Lockout;
import kraftbed.kafka.causes.Lockout.Credential;
import kraftbed.kafka.causes.Promises;
import kraftbed.kafka.causes.Timeline;
import kraftbed.kafka.events.Event;
import kraftbed.kafka.settings.Configuration;
import kraftbed.kafka.settings.Draws;
import kraftbed.kafka.settings.Security;
import kraftbed.kit.Call;
import kraftbed.kit.Node;
import kraftbed.kit.Subject;
import org.apache.kafka.common.config.ConfigResource;

/** The operator's acts that weaken a promise or lock a machine out. Most runs have none, and so check all promises. */
final class Mishaps {
    private Mishaps() { }

    /** The judge reads the settings of replication from the metadata, so any late request may undo another one. */
    static void changePromise(Node machine, Operator operator, Call call)
        throws ExecutionException, InterruptedException, TimeoutException {
        if (!Draws.ofCluster(machine).oneIn(3, "changing promises") || !Configuration.sharesMemory(machine)) {
            call.append("does nothing in this run");
            return;
        }
        String topic = Run.of(machine).drawPartition().topic();
        boolean shortens = topic.startsWith(Operator.EXTRA);
        Map<String, String> setting = shortens ? shorten(machine, topic)
            : Run.oneIn(4) ? Map.of(Promises.UNCLEAN_ELECTION, "" + Run.oneIn(2))
            : Map.of(Promises.MIN_IN_SYNC, "" + (1 + Run.below(3)));
        boolean isOfBrokers = !shortens && Run.oneIn(4);
        call.append("sets " + setting + " in " + (isOfBrokers ? "all brokers" : topic));
        Client.await(machine, operator.set(
            isOfBrokers ? new ConfigResource(ConfigResource.Type.BROKER, "") : Topics.resource(topic), setting));
    }

    /** One server or all refuse a credential. */
    static void lockOut(Node machine, Call call) {
        List<Integer> all = Stream.concat(machine.voters().stream(), machine.observers().stream()).toList();
        List<Integer> servers = Run.oneIn(2) ? all : List.of(Run.draw(all));
        Credential credential = Run.oneIn(3) ? Credential.PASSWORD_OF_SERVERS : Run.draw(List.of(Credential.values()));
        Duration time = machine.electionTimeout().multipliedBy(1 + Run.below(7));
        if (Security.hasShortSessions(machine) && Lockout.begin(servers, credential, time)) {
            call.append("the nodes " + servers + " refuse the " + credential + " for " + time.toMillis() + " ms");
        } else {
            call.append("does nothing now");
        }
    }

    private static Map<String, String> shorten(Node machine, String topic) {
        Run.of(machine).shortened.add(topic);
        Operator.possiblePartitions(topic).forEach(partition -> {
            Timeline.begin(Fact.SHORT_RETENTION, Subject.partition(partition));
            new Event("partition").with("partition", partition).with("cleanup", "delete").report();
        });
        return Map.of("retention.ms", "" + 6 * machine.electionTimeout().toMillis());
    }
}
