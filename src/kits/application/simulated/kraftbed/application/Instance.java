package kraftbed.application;

import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import kraftbed.jvm.threads.Sim;
import kraftbed.kit.Node;
import kraftbed.kit.Subject;

/** One process of an application. */
final class Instance extends ProgramProcess {
    private static final int START_MS = 200;
    /** The pause of a single thread is shorter than each timeout of a client. */
    private static final int THREAD_PAUSE_MS_MAX = 700;

    /** The ids of the groups of its consumers. */
    final Set<String> groups = new HashSet<>();
    /** Whether a consumer of this process has had partitions from a group. */
    boolean hasJoined;
    /** The polls that are under way, and the end of the last one. */
    int openPolls;
    long polledAt;
    final PollLoops pollLoops = new PollLoops(Sim.process());
    final SlowProcessing slowProcessing = new SlowProcessing();
    final RequestFaults requestFaults = new RequestFaults();
    final SecondFaults secondFaults = new SecondFaults(this);
    /** The largest {@code max.poll.records} of its consumers. */
    int pollRecordsMax;

    Instance(Node node, Testbed bed, Application application) throws IOException {
        super(node, bed, application);
        Run.current().instances.put(node.id(), this);
        if (Run.current().phase.compareTo(Run.Phase.FAULTS) <= 0 && AimedFaults.draw(2) == 0) {
            process.scheduler().pauses().begin(1 + AimedFaults.draw(Integer.MAX_VALUE), THREAD_PAUSE_MS_MAX);
        }
        main.start();
    }

    /** Null in the driver, in a dependency, and while the simulator only inspects a process. */
    static Instance current() {
        return running() instanceof Instance instance ? instance : null;
    }

    Subject subject() {
        return Subject.instance(node.id());
    }

    boolean isOnNodeOf(Instance other) {
        return node.id() == other.node.id();
    }

    /** The name of the node in a story. */
    String machine() {
        return "n" + node.id();
    }

    @Override
    void run() throws Throwable {
        do {
            sleep(START_MS);
        } while (Run.current().phase == Run.Phase.CREATING_TOPICS);
        Run.current().tell(new Event.Start(), "starts " + application.name);
        application.main.run();
    }

    @Override
    void tell(String sentence) {
        Run.current().tell(new Event.Trouble(), sentence);
    }
}
