package kraftbed.kit;

/**
 * The time limit of a call, from {@link Node#deadline}. It only observes: in a recorded run, the kit notes the stacks
 * and the waits of the threads at the moment when the limit passes.
 */
public interface Deadline {
    /** That of a run which is not recorded. */
    Deadline NONE = new Deadline() { };

    /** The call has ended. */
    default void end() { }

    /** The call is about to fail the run. The failure then shows what its threads awaited when the limit passed. */
    default void blame() { }
}
