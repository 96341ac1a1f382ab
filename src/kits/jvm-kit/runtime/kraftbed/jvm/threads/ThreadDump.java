package kraftbed.jvm.threads;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.FutureTask;
import java.util.regex.Pattern;
import kraftbed.jvm.jdk.Memory;
import kraftbed.jvm.threads.Wait.Kind;

/**
 * The threads of a process at one moment, each with its stack and with the thing that it awaits. kraftbed's
 * src/adapters/PROTOCOL.md describes the fields.
 */
public final class ThreadDump {
    private static final long RUNNER = Memory.field(FutureTask.class, "runner");
    private static final Pattern LOCK = Pattern.compile("java\\.util\\.concurrent\\.locks\\.\\w+Lock(\\$\\w+)?");
    private static final Pattern AWAITS_RESULT =
        Pattern.compile("\\w+\\.(get|join|invoke|invokeAll|invokeAny|awaitTermination|close)");
    /** With a timeout, this is how a background thread sleeps until its shutdown. */
    private static final String AWAITS_LATCH = "CountDownLatch.await";
    private static final int FRAMES_MAX = 100;

    final long at;
    private final Map<String, Object> fields = new TreeMap<>();
    /** The waiters come first. A thread refers to another one by its position here. */
    private final List<Fiber> listed;

    /** The moment of a dump. */
    enum Reason { OVERDUE, UNFINISHED, DEADLOCK, END }

    /** The work for which the waiters are dumped. {@code began} is null if that time is unknown. */
    record Work(String what, Long began, List<Fiber> waiters) { }

    /** A thread's place in the code. {@code call} is the method of the JDK that the program has called, or null. */
    record Position(String call, List<StackTraceElement> frames, List<Map<String, Object>> described) {
        static final Position NONE = new Position(null, List.of(), List.of());
    }

    private ThreadDump(NodeProcess process, Reason reason, long at, Work work) {
        this.at = at;
        listed = new ArrayList<>(work.waiters);
        process.scheduler.fibers.stream().filter(it -> !work.waiters.contains(it)).forEach(listed::add);
        List<Map<String, Object>> threads = new ArrayList<>();
        // The list grows by the threads that have ended, or belong to another client.
        for (int i = 0; i < listed.size(); i++) {
            threads.add(describe(listed.get(i)));
        }
        fields.putAll(Map.of("reason", wordOf(reason), "at", at, "what", work.what, "waiters", work.waiters.size(),
            "threads", threads));
        fields.put("began", work.began);
    }

    /** Null if the dump cannot be made, because a failure here would end only the recorded run. */
    static ThreadDump of(NodeProcess process, Reason reason, long at, Work work) {
        return Sim.quietly(() -> {
            try {
                return new ThreadDump(process, reason, at, work);
            } catch (RuntimeException | StackOverflowError e) {
                return null;
            }
        });
    }

    /** Marks it as the dump of the work that fails the run. */
    ThreadDump blamed() {
        fields.put("is_blamed", true);
        return this;
    }

    public Map<String, Object> fields() {
        return fields;
    }

    private Map<String, Object> describe(Fiber fiber) {
        Position position = positionOf(fiber);
        Wait wait = fiber.waiting;
        Kind kind = kindOf(fiber, position.call);
        Map<String, Object> thread = new TreeMap<>(
            Map.of("name", fiber.thread.getName(), "awaits", wordOf(kind), "stack", position.described));
        thread.put("last_woken", indexOf(wait.lastWoken));
        thread.put("until", fiber.deadline == Fiber.NEVER ? null : fiber.deadline);
        if (kind == Kind.ENDED || kind == Kind.NOTHING || kind == wait.holdUp) {
            return thread;
        }
        thread.put("since", wait.since);
        thread.put("call", position.call);
        thread.put("owner", indexOf(ownerOf(fiber)));
        switch (kind) {
            case LOCK -> thread.put("object", nameOfLock(wait.object));
            case DISK -> thread.put("object", wait.object);
            case SOCKETS -> thread.put("connections", ((Wait.Sockets) wait.object).connections());
            default -> { }
        }
        return thread;
    }

    private Integer indexOf(Fiber fiber) {
        if (fiber != null && !listed.contains(fiber)) {
            listed.add(fiber);
        }
        return fiber == null ? null : listed.indexOf(fiber);
    }

    /** The JDK's locks, futures and queues all park, so only the blocker and the call tell them apart. */
    private static Kind kindOf(Fiber fiber, String call) {
        Wait wait = fiber.waiting;
        if (!fiber.isBlocked) {
            // The running thread may be about to close a cycle of locks.
            boolean isDeadlocked = fiber == Sim.fiber && Deadlocks.awaitedOwner(fiber) != null;
            return fiber.hasEnded ? Kind.ENDED : isDeadlocked ? Kind.LOCK : Kind.NOTHING;
        } else if (wait.holdUp != null || wait.kind != Kind.SIGNAL) {
            return wait.holdUp != null ? wait.holdUp : wait.kind;
        } else if (Deadlocks.awaitedOwner(fiber) != null
            || wait.object != null && LOCK.matcher(wait.object.getClass().getName()).matches()) {
            return Kind.LOCK;
        }
        boolean isResult = call != null
            && (AWAITS_RESULT.matcher(call).matches() || call.equals(AWAITS_LATCH) && fiber.deadline == Fiber.NEVER);
        return isResult ? Kind.RESULT : Kind.SIGNAL;
    }

    /** The thread that holds the awaited lock, runs the awaited task, or is awaited itself. May be null. */
    private static Fiber ownerOf(Fiber fiber) {
        Object owner = switch (fiber.waiting.kind == Kind.SIGNAL ? fiber.waiting.object : null) {
            case Thread joined -> joined;
            case FutureTask<?> task -> Memory.UNSAFE.getReference(task, RUNNER);
            case null, default -> null;
        };
        return owner == null || owner == fiber.thread ? Deadlocks.awaitedOwner(fiber) : Fiber.of(owner);
    }

    private static String nameOfLock(Object lock) {
        String type = lock instanceof Class<?> own ? own.getName() + ".class" : lock.getClass().getName();
        return (LOCK.matcher(type).matches() ? type.replaceFirst("\\$.*", "") : type)
            .replaceFirst("^([^.]+\\.)*(?!class$)", "").replaceFirst("/0x.*", "");
    }

    /** Most threads do not run between two dumps, so each thread keeps its position until it runs again. */
    static Position positionOf(Fiber fiber) {
        if (fiber.hasEnded || fiber.position != null) {
            return fiber.hasEnded ? Position.NONE : fiber.position;
        }
        StackTraceElement[] stack = fiber.stack();
        List<StackTraceElement> frames = Stacks.withoutWrappers(stack).limit(FRAMES_MAX).toList();
        Position position =
            new Position(Stacks.callOfJdk(stack), frames, frames.stream().map(ThreadDump::describe).toList());
        fiber.position = fiber == Sim.fiber ? null : position;
        return position;
    }

    private static Map<String, Object> describe(StackTraceElement frame) {
        Map<String, Object> fields = new TreeMap<>(Map.of("class", frame.getClassName(), "method",
            frame.getMethodName()));
        fields.put("file", frame.getFileName());
        fields.put("line", frame.getLineNumber() < 0 ? null : frame.getLineNumber());
        return fields;
    }

    private static String wordOf(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
