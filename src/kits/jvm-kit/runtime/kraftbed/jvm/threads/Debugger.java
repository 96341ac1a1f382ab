package kraftbed.jvm.threads;

import jdk.internal.misc.VM;

/**
 * Whether a debugger can attach, and its evaluation of expressions. With a debugger, each {@link Fiber} has a
 * {@link RealThread}.
 *
 * <p>kraftbed passes on the debugger's commands. Around each call that the debugger makes in a stopped thread, kraftbed
 * calls {@link #beginEvaluation} and {@link #endEvaluation} in that thread, by their names.
 */
final class Debugger {
    static final boolean IS_PRESENT = hasAgent();

    /** The process of the thread in which the debugger evaluates an expression, or null. */
    private static NodeProcess stopped;

    private Debugger() { }

    /** As in {@link Sim#inspect}, the expression has no scheduling points, and a wait throws an error. */
    static void beginEvaluation() {
        if (Sim.isOn()) {
            stopped = Sim.process;
            Sim.fiber.beginDetour(null, StaticFields.current());
        }
    }

    static void endEvaluation() {
        if (Sim.isOn()) {
            Sim.fiber.endDetour();
            stopped = null;
        }
    }

    /** The owner may also hold a real monitor, for which an expression would wait for ever. */
    static void beforeMonitor(Object object) {
        if (stopped != null && stopped.monitors.ownerOf(object) instanceof Fiber owner) {
            throw new IllegalStateException("the expression needs a lock of the thread " + owner.thread.getName());
        }
    }

    private static boolean hasAgent() {
        for (String option : VM.getRuntimeArguments()) {
            if (option.startsWith("-agentlib:jdwp") || option.startsWith("-Xrunjdwp")) {
                return true;
            }
        }
        return false;
    }
}
