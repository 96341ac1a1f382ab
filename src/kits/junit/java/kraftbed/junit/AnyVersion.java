package kraftbed.junit;

/** Calls of a library whose version the project chooses. */
final class AnyVersion {
    private AnyVersion() { }

    /** Calls a public method without parameters. The result is null if this version lacks the method. */
    static Object ask(Object receiver, String method) {
        try {
            return receiver.getClass().getMethod(method).invoke(receiver);
        } catch (NoSuchMethodException e) {
            return null;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
