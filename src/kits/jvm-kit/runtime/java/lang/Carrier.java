package java.lang;

import java.security.ProtectionDomain;
import jdk.internal.vm.Continuation;
import jdk.internal.vm.annotation.ChangesCurrentThread;

/** The kit's access to the package-private methods of this package. */
public final class Carrier {
    private Carrier() { }

    /** Continues the code on the calling thread. Meanwhile, {@link Thread#currentThread} returns the given one. */
    @ChangesCurrentThread
    @SuppressWarnings("exports")
    public static void run(Thread thread, Continuation code) {
        Thread carrier = Thread.currentCarrierThread();
        carrier.setCurrentThread(thread);
        try {
            code.run();
        } finally {
            carrier.setCurrentThread(carrier);
        }
    }

    /** A virtual thread that the JDK starts and parks like a platform thread. */
    public static Thread newVirtualThread(String name, int characteristics, Runnable task) {
        return new ThreadBuilders.BoundVirtualThread(name, characteristics, task);
    }

    /** Tells a thread's executor or scope of its end. */
    public static void onEnd(Thread thread) {
        if (thread.threadContainer() != null) {
            thread.threadContainer().remove(thread);
        }
    }

    /** Lets the garbage collector take the thread-local values of a thread that has ended. */
    public static void clearReferences(Thread thread) {
        thread.clearReferences();
    }

    /** Null if the thread has no frames. */
    public static StackTraceElement[] stackOf(Thread thread) {
        return thread.asyncGetStackTrace();
    }

    /** The arguments are fields of a {@code Throwable}. */
    public static StackTraceElement[] framesOf(Object backtrace, int depth) {
        return StackTraceElement.of(backtrace, depth);
    }

    public static Class<?> define(ClassLoader loader, String name, byte[] bytes, ProtectionDomain domain) {
        return loader.defineClass(name, bytes, 0, bytes.length, domain);
    }

    public static Object compute(ClassValue<?> key, Class<?> type) {
        return key.computeValue(type);
    }
}
