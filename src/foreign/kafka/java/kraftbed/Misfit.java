package kraftbed;

/**
 * This build of Kafka differs from what the adapter can run: a class or a method is missing, or a file operation is not
 * simulated. That is no fault of Kafka's, so the run ends with an error of the adapter, and not with a crash.
 */
public final class Misfit extends Error {
    private static final long serialVersionUID = 1;

    /** The one of this step. Kafka catches some errors and only logs them. */
    private static Misfit pending;

    public Misfit(String difference) {
        super("the adapter does not fit this build of Kafka: " + difference);
        pending = this;
    }

    /** The JVM's errors for a class, method or field that is missing are misfits, too. */
    static void recognise(Throwable fault) {
        if (fault instanceof NoClassDefFoundError || fault instanceof IncompatibleClassChangeError)
            pending = new Misfit(fault.toString());
    }

    /** The one that was thrown since the last call, or null. */
    static Misfit take() {
        Misfit taken = pending;
        pending = null;
        return taken;
    }
}
