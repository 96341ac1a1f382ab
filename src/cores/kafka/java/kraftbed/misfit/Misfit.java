package kraftbed.misfit;

/**
 * This build of Kafka differs from what the adapter can run: a class or a method is missing, or a file operation is not
 * simulated. That is no fault of Kafka's, so the run ends with an error of the adapter, and not with a crash.
 */
public final class Misfit extends Error {
    private static final long serialVersionUID = 1;

    /** The one of this step. Kafka catches some errors and only logs them. */
    private static Misfit pending;

    public Misfit(String difference) {
        this(difference, new Throwable());
    }

    private Misfit(String difference, Throwable fault) {
        super("the adapter does not fit this build of Kafka: " + difference + place(fault));
        pending = this;
    }

    /** The JVM's errors for a class, method or field that is missing are misfits, too. */
    public static void recognise(Throwable fault) {
        for (Throwable cause = fault; cause != null && pending == null; cause = cause.getCause()) {
            if (cause instanceof NoSuchMethodError)
                pending = new Misfit("it has no method " + cause.getMessage(), cause);
            else if (cause instanceof LinkageError && !(cause instanceof ExceptionInInitializerError))
                pending = new Misfit(cause.toString(), cause);
        }
    }

    /** The innermost caller among Kafka's methods. */
    private static String place(Throwable fault) {
        for (StackTraceElement frame : fault.getStackTrace()) {
            if (frame.getClassName().startsWith("org.apache.kafka.") || frame.getClassName().startsWith("kafka."))
                return "; at " + frame;
        }
        return "";
    }

    /** The one that was thrown since the last call, or null. */
    public static Misfit take() {
        Misfit taken = pending;
        pending = null;
        return taken;
    }
}
