package kraftbed.jvm.threads;

import java.util.List;
import java.util.Map;

/** The present or the last wait of one thread. Only a {@link ThreadDump} and {@code Thread.getState} read it. */
public final class Wait {
    Kind kind = Kind.NOTHING;
    /** The monitor, the blocker of a park, the {@link Sockets}, or the path of a file. May be null. */
    Object object;
    long since;
    /** Also true for a timeout that is too long to expire in a run. */
    boolean hasTimeout;
    /** {@link Kind#PAUSE} or {@link Kind#SPIN} while the kit holds the thread up, and otherwise null. */
    Kind holdUp;
    /** The thread that this one has last started or woken, or null. That thread is the likeliest to work for it. */
    Fiber lastWoken;
    /** Whether the end of a fault or an early timer has woken it, so that the JDK repeats the same wait. */
    boolean wasWokenInVain;

    /** The values of {@code awaits} in the protocol. */
    public enum Kind { NOTHING, LOCK, RESULT, SIGNAL, TIMER, SOCKETS, DISK, PAUSE, SPIN, ENDED }

    /** A socket or a selector. */
    public interface Sockets {
        /** As the protocol's field {@code connections} has them. */
        List<Map<String, Object>> connections();
    }

    Wait() { }

    void begin(Kind next, Object awaited, long now) {
        boolean isRepeated = wasWokenInVain && next == Kind.SIGNAL && awaited == object;
        since = isRepeated ? since : now;
        kind = next;
        hasTimeout = next == Kind.TIMER;
        object = awaited;
    }
}
