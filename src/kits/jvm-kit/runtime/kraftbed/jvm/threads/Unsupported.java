package kraftbed.jvm.threads;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;

/**
 * Ends the JVM, or only a {@link LoneProcess}, at a call that the kit does not simulate. So the run is undecided, and
 * nothing real is touched.
 */
public final class Unsupported {
    /** The protocol's exit code for an undecided run. */
    private static final int UNDECIDED = 75;

    private Unsupported() { }

    /** The build puts this call before each native method that has no hook, and is not known to be harmless. */
    public static void ifSimulated(String name) {
        if (Sim.isOn()) {
            throw call(Stacks.entranceOfJdk(new Throwable().getStackTrace()) + ", which needs " + name);
        }
    }

    /** Never returns. The result is for a {@code throw} that tells the compiler so. */
    public static Error call(String name) {
        String subject = Sim.fiber != null && Sim.fiber.process.lone != null ? "kraftbed" : "the JVM kit";
        return giveUp(subject + " does not simulate " + name, new Throwable().getStackTrace());
    }

    /** The same for a run that cannot go on for another reason, which no stack explains. */
    public static Error undecided(String reason) {
        Sim.run(null);
        new PrintStream(new FileOutputStream(FileDescriptor.err), true).println(reason);
        Runtime.getRuntime().halt(UNDECIDED);
        return new Error(reason);
    }

    static Error giveUp(String reason, StackTraceElement[] stack) {
        if (LoneProcess.current() instanceof LoneProcess lone && lone.canWait()) {
            lone.end(LoneProcess.Reason.NOT_SIMULATED, reason + Stacks.inLines(stack));
        }
        Sim.run(null);
        PrintStream error = new PrintStream(new FileOutputStream(FileDescriptor.err), true);
        Stacks.ofThread(stack).forEach(frame -> error.println("\tat " + frame));
        return undecided(reason + ", in " + Stacks.inWords(stack));
    }
}
