package kraftbed.kit;

/** The faults of the calling thread's process, for checks that some faults excuse. */
public final class Faults {
    /** The kinds of {@link Node#hasFault}. The protocol's page describes them, under "Fault reports". */
    public enum Kind { FIRST_START, STOP, NETWORK, DELAY, DISK, CLOCK_STEP, WRONG_CLOCK }

    private Faults() { }

    /** Whether a write or a sync has failed since the start of the process. */
    public static boolean hasDiskError() {
        return Simulator.get().hasDiskError();
    }

    /** Whether the fault {@code rot} has damaged a file of this node. A {@link Store} is not told. */
    public static boolean hasDamagedFile() {
        return Node.current().isOn("after_damage");
    }

    /** Marks a critical moment, such as a change of the leader. In runs with rare pauses, a thread may pause soon. */
    public static void aimPause() {
        Simulator.get().aimPause();
    }
}
