package kraftbed.application;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import kraftbed.jvm.network.Addresses;
import kraftbed.jvm.network.Network;
import kraftbed.jvm.threads.Sim;
import kraftbed.kit.Node;

/** The network as one process sees it: the host names of the test, and nothing outside the simulation. */
final class Hosts {
    private Hosts() { }

    static void connect(Testbed bed) {
        Node node = Node.current();
        Map<String, Integer> names = new HashMap<>();
        for (Application application : bed.applications) {
            for (int i = 0; i < Math.min(application.instances, nodesOf(application).size()); i++) {
                names.put(application.host(i), nodesOf(application).get(i));
            }
        }
        bed.dependencies.forEach(it -> nodesOf(it.program).forEach(id -> names.put(it.host(), id)));
        Set<String> unreachable = Run.current().unreachable;
        Network network = Network.of(Sim.process());
        network.nameHosts(names);
        network.onUnreachable(unreachable::add);
        network.tapOnly(node.voters()::contains);
    }

    /** A smaller scenario may have fewer nodes than the test. */
    static List<Integer> nodesOf(Application program) {
        return Node.current().roles().getOrDefault(program.role, List.of());
    }

    /** The present process at this address, or null if the machine is not that of an instance. */
    static Instance instanceAt(InetAddress address) {
        return Run.current().instances.get(Addresses.nodeOf(address));
    }

    /** The sentence for a failure, if a process has tried an address outside the simulation. */
    static Stream<String> hint() {
        Set<String> tried = Run.current().unreachable;
        return Stream.ofNullable(tried.isEmpty() ? null : "A connection to " + String.join(" and to ", tried)
            + " has failed: a simulated process cannot reach the real machine or its network. If the application needs "
            + "that server, add the server to the test by bed.postgres, bed.httpService or bed.dependency, and pass "
            + "the new address to the application");
    }
}
