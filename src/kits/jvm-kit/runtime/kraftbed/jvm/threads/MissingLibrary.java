package kraftbed.jvm.threads;

/** A node cannot load native code. If the server gives up for that reason, the run is undecided. */
public final class MissingLibrary {
    private static final String ADVICE = "; load it before Core.serve";

    private MissingLibrary() { }

    /** The error for the program. The running process remembers it. */
    public static Error refusal(String text) {
        return Sim.process.refusedLibrary = new UnsatisfiedLinkError(text + ADVICE);
    }

    /** Leaves the run undecided if the server has given up for lack of native code. Libraries wrap the refusal. */
    public static void checkFailure(Throwable thrown) {
        Error refusal = Sim.process.refusedLibrary;
        Throwable cause = thrown;
        for (int depth = 0; cause != null && depth < 16; depth++, cause = cause.getCause()) {
            if (cause instanceof UnsatisfiedLinkError || refusal != null && cause instanceof Error
                && Stacks.shareClass(cause.getStackTrace(), refusal.getStackTrace())) {
                String reason = refusal == null ? "a native library is missing for " + cause.getMessage() + ADVICE
                    : refusal.getMessage();
                throw Unsupported.giveUp(reason, (refusal == null ? cause : refusal).getStackTrace());
            }
        }
    }
}
