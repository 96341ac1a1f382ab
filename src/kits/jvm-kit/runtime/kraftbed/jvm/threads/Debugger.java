package kraftbed.jvm.threads;

import jdk.internal.misc.VM;
import kraftbed.jvm.jdk.Memory;

/** Shows a debugger the running simulated thread. The debugger's agent aborts at a thread without native state. */
final class Debugger {
    static final boolean IS_PRESENT = hasAgent();

    private static final long NATIVE_THREAD = Memory.field(Thread.class, "eetop");
    /** HotSpot adds this hidden field after the last declared field of the type long. */
    private static final long AGENT_STATE = Memory.field(Thread.class, "threadLocalRandomSeed") + Long.BYTES;

    private Debugger() { }

    /** Lends the native state of the calling thread to the simulated thread that runs next. */
    static void show(Thread thread) {
        if (IS_PRESENT) {
            Memory.UNSAFE.putLong(thread, NATIVE_THREAD, Memory.UNSAFE.getLong(Thread.currentThread(), NATIVE_THREAD));
            Memory.UNSAFE.putLong(thread, AGENT_STATE, Memory.UNSAFE.getLong(Thread.currentThread(), AGENT_STATE));
        }
    }

    static void hide(Thread thread) {
        if (IS_PRESENT) {
            Memory.UNSAFE.putLong(thread, NATIVE_THREAD, 0);
        }
    }

    private static boolean hasAgent() {
        for (String option : VM.getRuntimeArguments()) {
            if (option.startsWith("-agentlib:jdwp")) {
                return true;
            }
        }
        return false;
    }
}
