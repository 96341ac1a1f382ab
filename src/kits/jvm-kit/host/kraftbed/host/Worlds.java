package kraftbed.host;

/** For a kit that keeps real resources for each run. One JVM can play several runs in turns. */
public final class Worlds {
    private Worlds() { }

    /** The number of the calling node's run. A later run gets the same number. No output may depend on it. */
    public static long currentNumber() {
        return Machine.current().worldNumber();
    }
}
