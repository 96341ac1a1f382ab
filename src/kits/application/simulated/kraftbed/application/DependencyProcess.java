package kraftbed.application;

import java.io.IOException;
import java.util.List;
import kraftbed.jvm.network.Network;
import kraftbed.kit.Node;

/** One process of a {@link Dependency}. */
final class DependencyProcess extends ProgramProcess {
    /** A dependency may have no port at all. */
    private static final int START_MS_MAX = 20_000;
    private static final int CHECK_MS = 100;

    private final Dependency dependency;

    DependencyProcess(Node node, Testbed bed, Dependency dependency) throws IOException {
        super(node, bed, dependency.program);
        this.dependency = dependency;
        Run.current().dependencies.put(node.id(), this);
        // A race in a dependency would fail the test of a correct application.
        process.scheduler().switchOnlyAtWaits();
        main.start();
    }

    /** Returns when each dependency listens at a port. */
    static void awaitAll(Testbed bed) {
        List<Integer> nodes = bed.dependencies.stream().flatMap(it -> Hosts.nodesOf(it.program).stream()).toList();
        for (int waited = 0; waited < START_MS_MAX && !nodes.stream().allMatch(DependencyProcess::listens);
            waited += CHECK_MS) {
            sleep(CHECK_MS);
        }
    }

    @Override
    void run() throws Throwable {
        sleep(CHECK_MS);
        tell("starts " + application.name);
        switch (dependency) {
            case HttpService service -> HttpHandlers.serve(service);
            case SqlDatabase database -> serverOf(database).run();
            default -> application.main.run();
        }
    }

    @Override
    void tell(String sentence) {
        Run.current().tell(new Event.OfDependency(), sentence);
    }

    @Override
    void onFailedMain(Throwable thrown) {
        if (Run.current().phase.compareTo(Run.Phase.FAULTS) < 0) {
            new Failure("the dependency " + application.name + " starts", inWords(thrown), List.of()).report();
        }
        Run.current().hints.add("The dependency " + application.name + " has died of " + inWords(thrown));
    }

    /** Only the core of a test with such a database has its class. */
    private static Testbed.Code serverOf(SqlDatabase database) throws ReflectiveOperationException {
        return (Testbed.Code) Class.forName("kraftbed.application.PostgresServer")
            .getDeclaredConstructor(SqlDatabase.class).newInstance(database);
    }

    private static boolean listens(int node) {
        return Run.current().dependencies.get(node) instanceof DependencyProcess it && !it.process.hasEnded()
            && Network.of(it.process).listens();
    }
}
