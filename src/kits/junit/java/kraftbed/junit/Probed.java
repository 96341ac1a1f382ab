package kraftbed.junit;

/** The calls that {@link Probes} puts into the program. They count only in the threads of an observed run. */
public final class Probed {
    private Probed() { }

    /** The thread is about to access a field, or to make a call. */
    public static void begins(int site) {
        if (recorder() instanceof Recorder recorder) {
            recorder.beforeOperation(site);
        }
    }

    public static void ends() {
        if (recorder() instanceof Recorder recorder) {
            recorder.afterOperation();
        }
    }

    public static void accessed(Object object, Object value, int site) {
        if (object != null && recorder() instanceof Recorder recorder) {
            recorder.onField(object, value, site);
        }
    }

    /** The thread has read a final field. */
    public static void loaded(Object value, int site) {
        if (recorder() instanceof Recorder recorder) {
            recorder.onLoad(value, site);
        }
    }

    /** Returns the second argument of {@link #returned}. */
    public static Object calls(Object object, Object[] arguments, int site) {
        return object != null && recorder() instanceof Recorder recorder ? recorder.onCall(object, arguments, site)
            : null;
    }

    public static void returned(Object result, Object call) {
        if (call instanceof Operation operation && recorder() instanceof Recorder recorder) {
            recorder.onReturn(operation, result);
        }
    }

    /** An exception has reached a handler, or leaves a method. */
    public static void caught(Object thrown) {
        if (recorder() instanceof Recorder recorder) {
            recorder.onException((Throwable) thrown);
        }
    }

    private static Recorder recorder() {
        return TestRun.current() instanceof TestRun run && !run.process.isMuted() ? run.recorder : null;
    }
}
