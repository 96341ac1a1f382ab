package kraftbed.junit;

import java.util.List;
import java.util.Objects;

/** One visit of a thread at a {@link Site}. A call during which other threads run has a second one, for its return. */
final class Operation {
    final Site site;
    final Recorder.Strand strand;
    /** A pool may rename its threads. */
    final String threadName = Thread.currentThread().getName();
    final long atMs;
    final Object object;
    /** Null for a field. */
    final Object[] arguments;
    /** The value that is read or written, or the result of the call. */
    Object value;
    boolean isComplete;
    Phase phase = Phase.WHOLE;
    /** The number of switches between threads before it. */
    int turn;
    /** The field from which the thread has loaded the object, or null. */
    Site holder;
    /** Null in a survey. */
    Recorder.Stack stack;

    /** A {@link Timeline} sets the remaining fields. */
    int index;
    Timeline.Variable variable;
    /** Counts the operations of its thread with its site and its stack, from 1 after the compared delay. */
    int visit;
    /** The same operation in the other run, or null. */
    Operation twin;
    /** The number of operations on the shortest path to the failure, along threads and from writes to reads. */
    int distance = Timeline.FAR;

    enum Phase { WHOLE, BEGINNING, RETURN }

    Operation(Site site, Recorder.Strand strand, long atMs, Object object, Object[] arguments) {
        this.site = site;
        this.strand = strand;
        this.atMs = atMs;
        this.object = object;
        this.arguments = arguments;
    }

    /** The object whose state is accessed. */
    Object target() {
        return site.kind() == Site.Kind.HANDLE ? arguments[0] : object;
    }

    /** A call that reports no success has changed nothing. */
    boolean isWrite() {
        boolean hasFailed = isComplete && (value == null ? site.name().startsWith("poll")
            : site.result().equals("Z") && value.equals(false) && !site.name().startsWith("getAnd"));
        return site.mayWrite() && !hasFailed;
    }

    /** Whether the thread learns something from it: a value, or the end of a wait. */
    boolean isRead() {
        return !site.result().equals("V") || !site.mayWrite();
    }

    /** Whether it has another result in the other run. */
    boolean differsFromTwin() {
        return twin != null && isRead()
            && (isComplete != twin.isComplete || !Objects.equals(Words.ofValue(value), Words.ofValue(twin.value)));
    }

    List<StackTraceElement> frames() {
        return stack.frames();
    }
}
