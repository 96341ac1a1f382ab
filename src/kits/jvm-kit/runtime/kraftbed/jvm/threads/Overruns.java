package kraftbed.jvm.threads;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import kraftbed.jvm.threads.ThreadDump.Reason;
import kraftbed.jvm.threads.ThreadDump.Work;

/**
 * Dumps the threads of a recorded process when one of its calls becomes overdue, and when the run ends.
 *
 * <p>A timer would change the run. But no thread moves between two steps, so the beginning of the next step still has
 * the state of the moment at which a call became overdue.
 */
public final class Overruns {
    private static final int OVERDUE_MAX = 8;
    /** Longer than any run. */
    private static final long MILLIS_MAX = 1L << 40;

    private final NodeProcess process;
    private final PriorityQueue<Call> calls = new PriorityQueue<>(Comparator.comparingLong(call -> call.due));
    private final List<Call> overdue = new ArrayList<>();
    private final List<ThreadDump> unsent = new ArrayList<>();
    /** The work without a time limit that the end of the run shows, or null. */
    private Work awaited;
    private boolean isAwaitedBlamed;
    private LongConsumer beforeEnd = _ -> { };

    /** A call with a time limit. */
    public final class Call {
        private final String what;
        private final long began = process.now();
        private final long due;
        private final Predicate<Thread> isWaiter;
        private boolean hasEnded;
        private ThreadDump dump;

        private Call(String what, long millis, Predicate<Thread> isWaiter) {
            this.what = what;
            this.isWaiter = isWaiter;
            due = began + Math.clamp(millis, 1, MILLIS_MAX);
        }

        public void end() {
            hasEnded = true;
        }

        /** The call fails the run. Sends its dump, if it has become overdue. */
        public void blame() {
            overdue.remove(this);
            send(dump == null ? null : dump.blamed());
        }

        /** Empty once the call or all of its threads have ended. */
        private List<Fiber> waiters() {
            List<Fiber> found = hasEnded ? null : Sim.inspect(process, () -> {
                try {
                    return process.scheduler.fibers.stream().filter(fiber -> isWaiter.test(fiber.thread)).toList();
                } catch (RuntimeException | Error e) {
                    // An exception here would end only the recorded run.
                    return null;
                }
            });
            return found == null ? List.of() : found;
        }
    }

    Overruns(NodeProcess process) {
        this.process = process;
    }

    public Call begin(String what, long millis, Predicate<Thread> isWaiter) {
        Call call = new Call(what, millis, isWaiter);
        calls.add(call);
        return call;
    }

    /** This thread begins a work without a time limit. The end of the run shows the last one, unless it has ended. */
    public void expectEnd(String what, Thread thread) {
        awaited = new Work(what, process.now(), List.of(Fiber.of(thread)));
    }

    /** The action gets the process's time when the run ends. It may call {@link #blameAtEnd}. */
    public void beforeEnd(LongConsumer action) {
        beforeEnd = action;
    }

    /** The run fails, and these threads have not finished their work. A thread of any process may call it. */
    public void blameAtEnd(String what, Long began, List<Thread> threads) {
        awaited = new Work(what, began, threads.stream().map(Fiber::of).toList());
        isAwaitedBlamed = true;
    }

    /** The run ends. Sends the last overdue call that is still open or recent, and the present state. */
    public void onEnd(long now) {
        onTime(now);
        Sim.inspect(process, () -> {
            beforeEnd.accept(now);
            return null;
        });
        overdue.reversed().stream().filter(it -> now - it.due <= 2 * (it.due - it.began) || !it.waiters().isEmpty())
            .findFirst().ifPresent(call -> send(call.dump));
        boolean isOpen = awaited != null && !awaited.waiters().isEmpty()
            && (isAwaitedBlamed || !awaited.waiters().getFirst().hasEnded);
        ThreadDump dump = isOpen ? ThreadDump.of(process, Reason.UNFINISHED, now, awaited)
            : ThreadDump.of(process, Reason.END, now, new Work("", null, List.of()));
        send(isAwaitedBlamed && dump != null ? dump.blamed() : dump);
    }

    /** Removes the dumps that the next answer must carry. */
    public List<Map<String, Object>> takeDumps() {
        List<Map<String, Object>> taken = unsent.stream().map(ThreadDump::fields).toList();
        unsent.clear();
        return taken;
    }

    /** The process's clock advances, and none of its threads has run or got a message since the last step. */
    void onTime(long now) {
        while (!calls.isEmpty() && calls.peek().due <= now) {
            Call call = calls.poll();
            List<Fiber> waiters = call.waiters();
            if (!waiters.isEmpty()) {
                call.dump = ThreadDump.of(process, Reason.OVERDUE, call.due, new Work(call.what, call.began, waiters));
                overdue.add(call);
            }
        }
        overdue.subList(0, Math.max(0, overdue.size() - OVERDUE_MAX)).clear();
    }

    /** The running thread is about to close this cycle. */
    void onDeadlock(List<Fiber> cycle) {
        ThreadDump dump = ThreadDump.of(process, Reason.DEADLOCK, process.now(), new Work("", null, cycle));
        send(dump == null ? null : dump.blamed());
    }

    private void send(ThreadDump dump) {
        if (dump != null) {
            unsent.add(dump);
        }
    }
}
