package kraftbed.junit;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import kraftbed.jvm.threads.LoneProcess;
import kraftbed.jvm.threads.Sim;
import kraftbed.jvm.threads.ThreadSteps;

/**
 * Collects the {@link Operation}s of one run, and changes nothing in that run.
 *
 * <p>Stacks are expensive, so each run is made twice. A <i>survey</i> sees all sites, and finds those at which threads
 * share memory. The second run keeps only the operations of these sites, with their stacks.
 */
final class Recorder {
    /** A long run keeps at least half as many operations before the compared delay, or else before the failure. */
    private static final int OPERATIONS_MAX = 400_000;
    private static final int REMEMBERED = 16;

    final List<Operation> operations = new ArrayList<>();
    final List<Strand> strands = new ArrayList<>();
    final List<Line> lines = new ArrayList<>();
    /** The operations between the compared delay's moment and the next moment of its thread; -1 before them. */
    int stepBegin = -1;
    int stepEnd = Integer.MAX_VALUE;
    Strand delayed;
    /** Null unless the run is steered. */
    private Swap swap;
    /** The number of operations up to the end of the test's method, also those that are dropped. */
    private int beforeEndOfMethod = Integer.MAX_VALUE;
    private final Sites sites;
    /** The sites that a survey has found. */
    private final BitSet shared;
    private final boolean isSurvey;
    /** The failure of the survey, at which this run describes all threads; or null. */
    private final Throw expected;
    private final List<Throw> thrown = new ArrayList<>();
    private final Map<Long, Stack> stacks = new HashMap<>();
    private final Object[] loaded = new Object[REMEMBERED];
    private final int[] holders = new int[REMEMBERED];
    private int loads;
    private int turn;
    private int dropped;
    private int limit = Integer.MAX_VALUE;
    private Strand running;

    /** A thread. Its id is the same in other runs. */
    static final class Strand {
        final Thread thread;
        final long id;
        /** Null for the first thread. */
        Strand starter;
        List<StackTraceElement> startedIn = List.of();
        private final int[] lastSites = new int[REMEMBERED];
        private int visits;

        private Strand(Thread thread, long id) {
            this.thread = thread;
            this.id = id;
        }
    }

    record Stack(List<StackTraceElement> frames, int hash) { }

    /** A line of the log, before the operation of this index. */
    record Line(Strand strand, long atMs, int index, String file, String text) { }

    /** The first sight of an exception, before the operation of this index. */
    record Throw(Throwable exception, Strand strand, long atMs, int index, int[] lastSites, List<Activity> others) { }

    record Activity(Strand strand, Thread.State state, StackTraceElement[] stack) { }

    private Recorder(Sites sites, BitSet shared, boolean isSurvey, Throw expected) {
        this.sites = sites;
        this.shared = shared;
        this.isSurvey = isSurvey;
        this.expected = expected;
    }

    /** It adds the sites that it finds to the set. */
    static Recorder forSurvey(Sites sites, BitSet shared) {
        return new Recorder(sites, shared, true, null);
    }

    /** It keeps no operation. */
    static Recorder steering(Sites sites, Swap swap) {
        Recorder recorder = new Recorder(sites, new BitSet(), false, null);
        recorder.swap = swap;
        return recorder;
    }

    /** The recorder for the second run. The exception of the test may be null. */
    Recorder endSurvey(Throwable exception) {
        findShared();
        Throw failure = throwOf(exception);
        for (int i = 0; failure != null && i < Math.min(REMEMBERED, failure.strand.visits); i++) {
            shared.set(failure.lastSites[i]);
        }
        return new Recorder(sites, shared, false, failure == null ? null
            : new Throw(null, new Strand(null, failure.strand.id), failure.atMs, 0, null, null));
    }

    /** The throw of the innermost cause that the program has seen, or null. */
    Throw throwOf(Throwable exception) {
        for (Throwable cause : Failure.causesOf(exception).reversed()) {
            for (Throw it : thrown) {
                if (it.exception == cause) {
                    return new Throw(cause, it.strand, it.atMs, it.index - dropped, it.lastSites, it.others);
                }
            }
        }
        return null;
    }

    /** Whether operations are missing at the end. */
    boolean isFull() {
        return operations.size() >= limit;
    }

    void onStart(Thread thread, long id) {
        Strand strand = new Strand(thread, id);
        if (Sim.isOn() && !isSurvey) {
            strand.starter = running();
            strand.startedIn = stack().frames;
        }
        strands.add(strand);
    }

    void beginStep() {
        delayed = running();
        stepBegin = operations.size();
        stopDropping();
    }

    void endStep() {
        stepEnd = operations.size();
    }

    void endMethod() {
        beforeEndOfMethod = dropped + operations.size();
    }

    /** The index of the first operation of the clean-up. */
    int endOfMethod() {
        return Math.max(0, beforeEndOfMethod - dropped);
    }

    void beforeOperation(int site) {
        if (swap != null && stepBegin >= 0) {
            swap.before(running(), site, () -> stack().hash);
        }
    }

    void afterOperation() {
        if (swap != null) {
            swap.after();
        }
    }

    void onLoad(Object value, int site) {
        loads = (loads + 1) % REMEMBERED;
        loaded[loads] = value;
        holders[loads] = site;
    }

    void onField(Object object, Object value, int site) {
        if (sites.get(site).result().charAt(0) == 'L') {
            onLoad(value, site);
        }
        if (add(object, null, site) instanceof Operation operation) {
            operation.value = value;
            operation.isComplete = true;
        }
    }

    /** Null if the operation is not kept. */
    Operation onCall(Object object, Object[] arguments, int site) {
        Operation call = add(object, arguments, site);
        for (int i = REMEMBERED; call != null && call.holder == null && !isSurvey && i > 0; i--) {
            int slot = (loads + i) % REMEMBERED;
            call.holder = loaded[slot] == object ? sites.get(holders[slot]) : null;
        }
        return call;
    }

    void onReturn(Operation call, Object result) {
        call.value = result;
        call.isComplete = true;
        running();
        if (!isSurvey && (call.turn != turn || call.atMs != now())
            && add(call.object, call.arguments, call.site.number()) instanceof Operation end) {
            call.phase = Operation.Phase.BEGINNING;
            end.phase = Operation.Phase.RETURN;
            end.value = result;
            end.isComplete = true;
        }
    }

    void onException(Throwable exception) {
        Strand strand = running();
        if (!thrown.isEmpty() && thrown.getLast().exception == exception) {
            return;
        }
        boolean isExpected = expected != null && expected.strand.id == strand.id && expected.atMs == now();
        List<Activity> others = !isExpected ? null : Sim.inspect(Sim.process(), () -> strands.stream()
            .filter(it -> it != strand).map(it -> new Activity(it, it.thread.getState(), it.thread.getStackTrace()))
            .toList());
        thrown.add(new Throw(exception, strand, now(), dropped + operations.size(), strand.lastSites.clone(), others));
        if (isExpected) {
            stopDropping();
        }
    }

    void onLog(Supplier<String> text) {
        if (!isSurvey && !isFull() && Sim.inspect(Sim.process(), text) instanceof String line) {
            stack().frames.stream().findFirst().ifPresent(frame ->
                lines.add(new Line(running(), now(), operations.size(), frame.getFileName(), Words.shortened(line))));
        }
    }

    private Operation add(Object object, Object[] arguments, int site) {
        Strand strand = running();
        strand.lastSites[strand.visits++ & REMEMBERED - 1] = site;
        if (!isSurvey && !shared.get(site) || isFull()) {
            return null;
        }
        if (limit == Integer.MAX_VALUE && operations.size() == OPERATIONS_MAX) {
            dropOlderHalf();
        }
        Operation operation = new Operation(sites.get(site), strand, now(), object, arguments);
        operation.turn = turn;
        operation.stack = isSurvey ? null : stack();
        operations.add(operation);
        return operation;
    }

    private void dropOlderHalf() {
        int half = OPERATIONS_MAX / 2;
        if (isSurvey) {
            findShared();
        }
        operations.subList(0, half).clear();
        lines.removeIf(it -> it.index < half);
        lines.replaceAll(it -> new Line(it.strand, it.atMs, it.index - half, it.file, it.text));
        dropped += half;
    }

    private void stopDropping() {
        limit = isSurvey ? limit : Math.min(limit, operations.size() + OPERATIONS_MAX);
    }

    private void findShared() {
        for (Timeline.Variable variable : Timeline.variablesOf(operations)) {
            if (variable.isShared()) {
                variable.operations().forEach(it -> shared.set(it.site.number()));
            }
        }
    }

    private Strand running() {
        if (running == null || running.thread != Thread.currentThread()) {
            turn++;
            int index = strands.size() - 1;
            while (strands.get(index).thread != Thread.currentThread()) {
                index--;
            }
            running = strands.get(index);
        }
        return running;
    }

    private Stack stack() {
        Throwable here = new Throwable();
        return stacks.computeIfAbsent(ThreadSteps.hashOfStack(here), _ -> {
            List<StackTraceElement> frames = Frames.written(here.getStackTrace()).toList();
            return new Stack(frames, frames.hashCode());
        });
    }

    private static long now() {
        return LoneProcess.current().now();
    }
}
