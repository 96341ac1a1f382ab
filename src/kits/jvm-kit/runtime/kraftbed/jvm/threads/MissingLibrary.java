package kraftbed.jvm.threads;

/** A node cannot load native code. If the server gives up for that reason, the run is undecided. */
public final class MissingLibrary {
    private MissingLibrary() { }

    /** The error for the program. The running process remembers it. */
    public static Error refusal(String action) {
        Limit.NATIVE_LIBRARIES.meet(action);
        String text = Sim.process.lone == null ? "a simulated node cannot "
            : "kraftbed does not simulate native code, so a test cannot ";
        return Sim.process.refusedLibrary = new UnsatisfiedLinkError(text + action + advice());
    }

    /** Leaves the run undecided if the server has given up for lack of native code. Libraries wrap the refusal. */
    public static void checkFailure(Throwable thrown) {
        Error refusal = Sim.process.refusedLibrary;
        Throwable cause = thrown;
        for (int depth = 0; cause != null && depth < 16; depth++, cause = cause.getCause()) {
            if (cause instanceof UnsatisfiedLinkError || refusal != null && cause instanceof Error
                && Stacks.shareClass(cause.getStackTrace(), refusal.getStackTrace())) {
                String reason = refusal == null ? "a native library is missing for " + cause.getMessage() + advice()
                    : refusal.getMessage();
                throw Unsupported.giveUp(reason, (refusal == null ? cause : refusal).getStackTrace());
            }
        }
    }

    private static String advice() {
        return Sim.process.lone == null ? "; load it before Core.serve" : "";
    }
}
