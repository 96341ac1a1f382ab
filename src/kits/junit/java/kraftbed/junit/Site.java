package kraftbed.junit;

/**
 * An instruction of the program that accesses memory which other threads may share.
 *
 * @param number its index in {@link Sites}
 * @param owner the internal name of the class that declares the field or the method
 * @param result the descriptor of the field's type, or of the method's result
 */
record Site(int number, Kind kind, String owner, String name, String result, boolean mayWrite) {
    enum Kind {
        FIELD,
        /** A call of a collection, or of a class of {@code java.util.concurrent}. */
        CALL,
        /** A call of a field updater, a {@code VarHandle} or {@code Unsafe}, whose first argument has the field. */
        HANDLE,
        /** The beginning of a synchronized block or method. */
        MONITOR,
        /** {@code wait} or {@code notify}. */
        SIGNAL
    }
}
