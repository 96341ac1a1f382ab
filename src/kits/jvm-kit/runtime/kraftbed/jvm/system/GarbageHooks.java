package kraftbed.jvm.system;

import java.lang.ref.Cleaner;
import java.lang.ref.PhantomReference;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import jdk.internal.ref.CleanerFactory;
import kraftbed.jvm.jdk.Hook;
import kraftbed.jvm.threads.Limit;
import kraftbed.jvm.threads.Monitors;
import kraftbed.jvm.threads.Sim;

/**
 * To a node, the garbage collector seems never to run, because its times do not replay. No weak, soft or phantom
 * reference is cleared while its process lives, and the action of a {@code Cleaner} runs only if the node calls it.
 * Only a test can ask for a collection of its {@link Referents}.
 */
public final class GarbageHooks {
    private GarbageHooks() { }

    @Hook("java/lang/Runtime.gc")
    public static void collect() {
        if (Sim.process().lone() != null) {
            Limit.GARBAGE_COLLECTION.meet("");
            Referents.current().collect();
        }
    }

    /** The JDK's own cleaners free native memory, which no node can notice. */
    @Hook(value = "java/lang/ref/Reference.<init>", runs = Hook.Runs.AFTER)
    public static void keep(Object reference, Object referent, Object queue) {
        if (!Sim.process().isNeutral()
            && !(reference instanceof PhantomReference && reference.getClass().getClassLoader() == null
                && reference.getClass() != PhantomReference.class)) {
            Referents.current().keep((Reference<?>) reference, referent);
        }
    }

    @Hook("java/lang/ref/ReferenceQueue.remove")
    public static Object take(ReferenceQueue<?> queue) throws InterruptedException {
        return take(queue, 0);
    }

    @Hook("java/lang/ref/ReferenceQueue.remove")
    public static Object take(ReferenceQueue<?> queue, long millis) throws InterruptedException {
        Object found = queue.poll();
        Monitors.enter(queue);
        try {
            for (boolean waits = found == null; waits; waits = found == null && millis == 0) {
                Monitors.await(queue, millis);
                found = queue.poll();
            }
            return found;
        } finally {
            Monitors.exit(queue);
        }
    }

    @Hook(value = "java/lang/ref/ReferenceQueue.enqueue", runs = Hook.Runs.BEFORE)
    public static void enqueue(ReferenceQueue<?> queue) {
        Monitors.enter(queue);
        Monitors.notifyEach(queue);
        Monitors.exit(queue);
    }

    @Hook({"jdk/internal/ref/CleanerImpl.start", "sun/java2d/Disposer.add"})
    public static void startCleaner() { }

    /** The JDK also uses a cleaner to stop the threads of a lost executor or timer, and to close sockets. */
    public static boolean isNoticeable(Object action) {
        String name = action.getClass().getName();
        return !name.startsWith("java.util.zip.Inflater") && !name.startsWith("java.util.zip.Deflater")
            && !name.startsWith("sun.nio.fs.NativeBuffer") && !name.startsWith("jdk.internal.foreign.");
    }

    @Hook(value = "java/lang/ref/Cleaner.register", when = "isNoticeable", from = 2)
    public static Cleaner.Cleanable register(Cleaner cleaner, Object object, Runnable action) {
        Cleaner.Cleanable cleanable = new ByCall(action);
        if (Sim.process().lone() != null && cleaner != CleanerFactory.cleaner()) {
            Referents.current().cleanAfter(object, cleanable);
        }
        return cleanable;
    }

    private static final class ByCall implements Cleaner.Cleanable {
        private Runnable action;

        ByCall(Runnable action) {
            this.action = action;
        }

        @Override
        public void clean() {
            if (action instanceof Runnable once) {
                action = null;
                once.run();
            }
        }
    }
}
