package kraftbed.kit;

import java.lang.invoke.MethodHandle;

/** A call that has reached a method marked with {@link Around}. */
public final class Invocation {
    private final MethodHandle original;
    private final Object receiver;
    private final Object[] arguments;

    /** Only the kit makes invocations. */
    public Invocation(MethodHandle original, Object receiver, Object[] arguments) {
        this.original = original;
        this.receiver = receiver;
        this.arguments = arguments;
    }

    public Object receiver() {
        return receiver;
    }

    /** {@link #proceed} passes on the changes to this array. */
    public Object[] arguments() {
        return arguments;
    }

    /** Runs the server's own method, and returns its result, or null if it has none. */
    public Object proceed() throws Throwable {
        return (Object) original.invokeExact(receiver, arguments);
    }
}
