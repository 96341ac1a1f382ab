package kraftbed.jvm.system;

import java.lang.ref.Cleaner;
import java.lang.ref.Reference;
import java.lang.ref.SoftReference;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import kraftbed.jvm.jdk.Memory;
import kraftbed.jvm.threads.NodeProcess;
import kraftbed.jvm.threads.ProcessLocal;
import kraftbed.jvm.threads.Sim;
import kraftbed.jvm.threads.Wait;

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

    /** These are no lists of the JDK: once Mockito has mocked such a class, its code creates weak references. */
    private Kept permanent;
    private Kept collectable;
    private Cleanup cleanups;
    private int calls;

    private record Kept(Reference<?> reference, Object referent, Kept earlier) { }

    private record Watched(WeakReference<Reference<?>> reference, WeakReference<Object> referent, Watched later) { }

    private record Cleanup(WeakReference<Object> object, Cleaner.Cleanable action, Cleanup earlier) { }

    private Referents() { }

    static Referents current() {
        return OF_PROCESS.get();
    }

    void keep(Reference<?> reference, Object referent) {
        if (Sim.process().lone() == null || reference instanceof SoftReference) {
            permanent = new Kept(null, referent, permanent);
        } else {
            collectable = new Kept(reference, referent, collectable);
        }
    }

    void cleanAfter(Object object, Cleaner.Cleanable action) {
        cleanups = new Cleanup(new WeakReference<>(object), action, cleanups);
    }

    /** Enqueues the references to unreachable objects in the order of their creation, and starts their cleaners. */
    void collect() {
        if (++calls > COLLECTIONS_IN_A_ROW && Integer.bitCount(calls) > 1) {
            return;
        }
        // The note of the thread's last wait would keep a future or a lock alive.
        Sim.fiber().expect(Wait.Kind.TIMER, null);
        Sim.unhooked(this::clearUnreachable).forEach(Reference::enqueue);
        // An action ignores a second call.
        List<Cleanup> due = Stream.iterate(cleanups, Objects::nonNull, Cleanup::earlier)
            .filter(it -> it.object.refersTo(null)).toList();
        if (!due.isEmpty()) {
            Thread.ofPlatform().daemon().name("Cleaner-0").start(() -> due.forEach(it -> it.action.clean()));
        }
    }

    /**
     * The JVM's real thread would enqueue a reference at any time, so the references are empty while the JVM collects.
     * The JDK and Mockito need some of them, so no lambda and no collection may be used until they are filled again.
     */
    private List<Reference<?>> clearUnreachable() {
        Watched first = emptyReferences();
        Runtime.getRuntime().gc();
        for (Watched each = first; each != null; each = each.later) {
            if (each.reference.get() instanceof Reference<?> reference && each.referent.get() instanceof Object alive) {
                Memory.UNSAFE.putReference(reference, REFERENT, alive);
                keep(reference, alive);
            }
        }
        return Stream.iterate(first, Objects::nonNull, Watched::later).filter(it -> it.referent.refersTo(null))
            .<Reference<?>>map(it -> it.reference.get()).filter(Objects::nonNull).toList();
    }

    private Watched emptyReferences() {
        Watched first = null;
        for (Kept kept = collectable; kept != null; kept = kept.earlier) {
            if (!kept.reference.refersTo(null)) {
                first = new Watched(new WeakReference<>(kept.reference), new WeakReference<>(kept.referent), first);
                Memory.UNSAFE.putReference(kept.reference, REFERENT, null);
            }
        }
        collectable = null;
        return first;
    }
}
