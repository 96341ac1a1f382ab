package kraftbed.jvm.system;

import java.lang.ref.Cleaner;
import java.lang.ref.Reference;
import java.lang.ref.SoftReference;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import kraftbed.jvm.jdk.Memory;
import kraftbed.jvm.threads.NodeProcess;
import kraftbed.jvm.threads.ProcessLocal;
import kraftbed.jvm.threads.Sim;

/**
 * The targets of the weak, soft and phantom references of one process. This class keeps them alive, except during a
 * test's own call of {@code System.gc}. So the moment at which a reference is cleared replays.
 */
final class Referents {
    /** A real collection is slow. After so many calls, only the calls whose number is a power of two collect. */
    private static final int COLLECTIONS_IN_A_ROW = 16;
    private static final long REFERENT = Memory.field(Reference.class, "referent");
    private static final ProcessLocal<Referents> OF_PROCESS = new ProcessLocal<>() {
        @Override
        protected Referents create(NodeProcess process) {
            return new Referents();
        }
    };

    private final List<Object> permanent = new ArrayList<>();
    private final List<Kept> collectable = new ArrayList<>();
    private final List<Cleanup> cleanups = new ArrayList<>();
    private int calls;

    private record Kept(Reference<?> reference, Object referent) { }

    private record Watched(WeakReference<Reference<?>> reference, WeakReference<Object> referent) { }

    private record Cleanup(WeakReference<Object> object, Cleaner.Cleanable action) { }

    private Referents() { }

    static Referents current() {
        return OF_PROCESS.get();
    }

    void keep(Reference<?> reference, Object referent) {
        if (Sim.process().lone() == null || reference instanceof SoftReference) {
            permanent.add(referent);
        } else {
            collectable.add(new Kept(reference, referent));
        }
    }

    void cleanAfter(Object object, Cleaner.Cleanable action) {
        cleanups.add(new Cleanup(new WeakReference<>(object), action));
    }

    /** Enqueues the references to unreachable objects in the order of their creation, and starts their cleaners. */
    void collect() {
        if (++calls > COLLECTIONS_IN_A_ROW && Integer.bitCount(calls) > 1) {
            return;
        }
        Sim.unhooked(this::clearUnreachable).forEach(Reference::enqueue);
        List<Cleanup> due = cleanups.stream().filter(it -> it.object.refersTo(null)).toList();
        cleanups.removeIf(it -> it.object.refersTo(null));
        if (!due.isEmpty()) {
            Thread.ofPlatform().daemon().name("Cleaner-0").start(() -> due.forEach(it -> it.action.clean()));
        }
    }

    /** The JVM's real thread would enqueue a reference at any time, so the references are empty while it collects. */
    private List<Reference<?>> clearUnreachable() {
        List<Watched> watched = emptyReferences();
        Runtime.getRuntime().gc();
        List<Reference<?>> cleared = new ArrayList<>();
        for (Watched each : watched) {
            Reference<?> reference = each.reference.get();
            if (reference != null && each.referent.get() instanceof Object referent) {
                Memory.UNSAFE.putReference(reference, REFERENT, referent);
                collectable.add(new Kept(reference, referent));
            } else if (reference != null) {
                cleared.add(reference);
            }
        }
        return cleared;
    }

    /** The JDK needs some of these references to link a lambda, so no lambda may run until they are filled again. */
    private List<Watched> emptyReferences() {
        List<Watched> watched = new ArrayList<>();
        for (Kept kept : collectable) {
            if (!kept.reference.refersTo(null)) {
                watched.add(new Watched(new WeakReference<>(kept.reference), new WeakReference<>(kept.referent)));
                Memory.UNSAFE.putReference(kept.reference, REFERENT, null);
            }
        }
        collectable.clear();
        return watched;
    }
}
