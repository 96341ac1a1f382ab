package kraftbed.kit;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The machine of a server or of a workload's client, from one start on. It has its own disk, which begins empty. */
public interface Node {
    /** The name of a node's machine. A server may listen at any port. */
    static String host(int id) {
        return "node" + id;
    }

    /** The machine of the calling thread. It is null in {@code main}, and while a log line is made. */
    static Node current() {
        return Simulator.get().current();
    }

    /** From 0. The ids of clients follow those of the servers. */
    int id();

    List<Integer> voters();

    /** Servers without a vote. A scenario has them only if the core has the feature {@code fixed_observers}. */
    List<Integer> observers();

    /** The ids of the nodes beside the cluster, by the name that the scenario gives their role. */
    default Map<String, List<Integer>> roles() {
        return Map.of();
    }

    /** The value that this run has drawn for a {@link Core#number}. */
    long number(String setting);

    boolean isOn(String setting);

    /** The scenario's faults are timed for a server that elects a leader within about this time. */
    default Duration electionTimeout() {
        return Duration.ofMillis(number("election_timeout_ms"));
    }

    /** Clients give up after this time. */
    default Duration requestTimeout() {
        return Duration.ofMillis(number("request_timeout_ms"));
    }

    /** Whether the machine has lost power since its last start. A {@link Store} is not told. */
    default boolean hasLostPower() {
        return isOn("after_power_loss");
    }

    /** The time since the start of the run, on which all machines agree. Needs the feature {@code fault_reports}. */
    default long trueTimeMs() {
        return 0;
    }

    /** Whether such a fault has touched a machine at this true time or later. Needs the same feature. */
    default boolean hasFault(Faults.Kind kind, int machine, long sinceMs) {
        return false;
    }

    /** The one object of this type that all clients of a run share. It outlives the servers' restarts. */
    <T> T shared(Class<T> type, Supplier<T> create);

    /** Writes a line to the trace. The text is made only when a run is recorded, and must change nothing. */
    void log(String level, Supplier<String> text);

    /** Like {@link #log}, for other outputs that only a trace has. Each output has its {@code type} as a field. */
    default void trace(Supplier<List<Map<String, Object>>> outputs) { }

    /**
     * A call begins that is overdue after this time.
     *
     * @param isWaiter picks the threads of this machine that work on the call. It must change nothing
     */
    default Deadline deadline(String call, Duration time, Predicate<Thread> isWaiter) {
        return Deadline.NONE;
    }

    /** Gives the simulator an output of a {@link Core#feature}. The fields need a fixed order. */
    void output(String type, Map<String, ?> fields);

    /** Gives the reason for an exit that may follow. A failure shows the last one. */
    void explainExit(Supplier<String> reason);

    /** Ends the server's process, and fails the run. */
    void crash(String reason);

    /** Ends the server's process without a failure. It starts again later. */
    void restart(String reason);

    /** A {@link Core#workaround} has met the cause of this known finding. */
    void reportFinding(String workaround, String finding, String text);
}
