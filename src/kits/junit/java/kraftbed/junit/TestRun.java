package kraftbed.junit;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import kraftbed.jvm.threads.Lift;
import kraftbed.jvm.threads.LoneProcess;
import kraftbed.kit.Invocation;
import kraftbed.protocol.Message;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/** One test with one seed: JUnit's launcher in a {@link LoneProcess}, with delays during the test's own method. */
public final class TestRun implements LoneProcess.Driver, TestExecutionListener {
    final Target target;
    final Log log;
    final LoneProcess process;
    /** Null unless the run is observed. */
    final Recorder recorder;
    /** The first exception that has failed the test, or null. */
    Throwable exception;
    private final Message request;
    private final Sequel sequel;
    private final Delays delays;
    private final Deaths deaths = new Deaths();
    /** A factory or a data provider makes several tests, and each of them can fail. */
    private final List<Throwable> failures = new ArrayList<>();
    private final Map<String, Object> result = new TreeMap<>();
    /** The threads that are in the test's method. */
    private final List<Thread> callers = new ArrayList<>();
    /** The target and its parts that have begun and not ended, the innermost last. */
    private final List<TestIdentifier> running = new ArrayList<>();
    /** The name of the test's method, from its first call on. */
    private String method;
    /** The other test that is running, and the first other test that has failed. */
    private String predecessor;
    private String failedPredecessor;
    /** The message of a run in which no result of the test is reported. */
    private String unreached = "the engine has not run the test";
    private boolean hasBegun;
    private boolean hadDelays;
    private long depth;
    private Thrown thrown;
    private Symptom.Kind kind;
    private Outcome outcome = Outcome.ABSENT;

    /** With several results, the latest of these counts. */
    private enum Outcome { ABSENT, SKIPPED, PASSED, TIMED_OUT, FAILED, BLOCKED, NO_RESULT, NOT_SIMULATED }

    /** The moment at which the test's method has thrown. {@code threads} is null unless the request asks. */
    private record Thrown(long atMs, long expiredWaitMs, Map<String, Object> threads) { }

    TestRun(Message request) {
        this(request, Plan.of(request), null);
    }

    TestRun(Message request, Plan plan, Recorder recorder) {
        this.request = request;
        this.recorder = recorder;
        target = new Target(request);
        sequel = request.fields().get("followed") instanceof Long moment ? new Sequel(moment, recorder) : null;
        process = new LoneProcess(request.number("seed"), this);
        log = new Log(process, request.text("log_level"), recorder);
        Story story = request.isOn("is_recorded") ? new Story(process, log) : null;
        delays = new Delays(process, plan, story, sequel, callers);
        if (request.isOn("dumps_timeouts")) {
            process.dumpTimeouts();
        }
        if (request.isOn("loses_no_time")) {
            delays.loseNoTime();
        }
        if (request.fields().get("lift") instanceof String lift) {
            process.meetings().avoidBy(Lift.valueOf(lift.toUpperCase(Locale.ROOT)));
        }
    }

    /** Null outside a run. */
    static TestRun current() {
        return LoneProcess.current() instanceof LoneProcess lone && lone.driver() instanceof TestRun run ? run : null;
    }

    boolean awaits(String name) {
        return running.stream().flatMap(it -> it.getSource().stream())
            .anyMatch(it -> it instanceof MethodSource own && own.getMethodName().equals(name));
    }

    /** Null outside the test's method. */
    String runningMethod() {
        return callers.isEmpty() ? null : method;
    }

    /** Calls a test method, with delays if the method is the target's. */
    Object call(String name, Invocation call) throws Throwable {
        enterMethod(name);
        try {
            Object returned = call.proceed();
            leaveMethod(null);
            return returned;
        } catch (Throwable e) {
            leaveMethod(e);
            throw e;
        }
    }

    void enterMethod(String name) {
        if (running.isEmpty() || predecessor != null) {
            return;
        }
        if (callers.isEmpty()) {
            method = name == null ? method : name;
            hadDelays = true;
            delays.begin();
        }
        callers.add(Thread.currentThread());
    }

    /** {@code cause} is null if the method has returned. */
    void leaveMethod(Throwable cause) {
        if (!callers.remove(Thread.currentThread())) {
            return;
        }
        if (cause != null) {
            noteThrow(cause);
        }
        if (callers.isEmpty()) {
            delays.end();
            if (recorder != null) {
                recorder.endMethod();
            }
        }
    }

    Map<String, Object> play() {
        LoneProcess.Ending ending = process.run(ProjectFiles::mount, request.number("limit_ms"), this::execute);
        String first = ending.text().lines().findFirst().orElse("");
        if (predecessor != null && ending.reason() != LoneProcess.Reason.FINISHED) {
            String why = "the test runs after \"" + predecessor + "\", which does not end\n" + ending.text();
            conclude(Outcome.NO_RESULT, why.strip(), "");
        }
        switch (ending.reason()) {
            case FINISHED -> result.putIfAbsent("message", unreached);
            case CRASHED -> conclude(Outcome.FAILED, ending.text(), first);
            case BLOCKED -> conclude(outcome == Outcome.FAILED ? outcome : Outcome.BLOCKED, ending.text(), "");
            case NOT_SIMULATED -> conclude(Outcome.NOT_SIMULATED, ending.text(), first);
        }
        result.put("limits", MetLimits.of(process, exception));
        result.put("reach", Map.of("depth", depth, "misses_method", hasBegun && !hadDelays, "has_ended",
            ending.reason() == LoneProcess.Reason.FINISHED));
        if (outcome == Outcome.BLOCKED || ending.reason() == LoneProcess.Reason.CRASHED) {
            result.putIfAbsent("threads", process.dumpOfEnding());
        }
        if (!failures.isEmpty()) {
            result.put("symptom", Symptom.of(kind, failures, method, process));
            result.put("compared", Failure.comparedBy(exception));
            result.put("slowdowns", delays.slowdowns());
            result.put("has_worker_timed_out", process.hasWorkerTimedOut());
        } else if (outcome == Outcome.BLOCKED || ending.reason() == LoneProcess.Reason.CRASHED) {
            result.put("symptom", Symptom.ofEnding(ending, method));
        }
        result.putAll(Map.of("outcome", outcome.name().toLowerCase(Locale.ROOT), "digest",
            "0x%016x".formatted(process.digest()), "virtual_ms", process.now(), "size", delays.size(), "delays",
            delays.told(), "uncaught", deaths.texts(), "deaths", deaths.told(process), "log", log.lines(), "sequel",
            sequel == null ? List.of() : sequel.moments));
        return result;
    }

    private void execute() {
        Thread.setDefaultUncaughtExceptionHandler(deaths);
        try {
            Platform.launcher().execute(target.selection(), this);
        } catch (RuntimeException | Error e) {
            fail(e);
        }
    }

    @Override
    public void executionStarted(TestIdentifier node) {
        if (!target.dependsOn(node)) {
            predecessor = node.getDisplayName();
            log.add("\"" + predecessor + "\" runs without delays");
            return;
        }
        onReached(node);
        if (!target.contains(node)) {
            return;
        }
        running.add(node);
        hasBegun |= node.isTest();
        thrown = null;
        if (request.isOn("delays_set_up") || node.getUniqueId().contains("/[dynamic-test:")) {
            enterMethod(node.getSource().orElse(null) instanceof MethodSource own ? own.getMethodName() : null);
        }
    }

    @Override
    public void executionSkipped(TestIdentifier node, String reason) {
        if (target.dependsOn(node)) {
            onReached(node);
            conclude(Outcome.SKIPPED, reason == null || reason.isBlank() ? "the test is disabled" : reason, "");
        }
    }

    @Override
    public void executionFinished(TestIdentifier node, TestExecutionResult end) {
        Throwable cause = end.getThrowable().orElseGet(AssertionError::new);
        if (!target.dependsOn(node)) {
            if (end.getStatus() == TestExecutionResult.Status.FAILED && failedPredecessor == null) {
                failedPredecessor = node.getDisplayName();
                log.add("\"" + failedPredecessor + "\" fails");
            }
            predecessor = null;
            return;
        }
        running.remove(node);
        callers.remove(Thread.currentThread());
        // A method that has timed out may still run.
        if (callers.isEmpty() || running.isEmpty()) {
            callers.clear();
            delays.end();
        }
        switch (end.getStatus()) {
            case SUCCESSFUL -> succeed(node);
            case ABORTED -> abort(node, cause);
            case FAILED -> fail(cause);
        }
    }

    @Override
    public LoneProcess.Delayer delayerOf(Thread thread, long id) {
        if (recorder != null) {
            recorder.onStart(thread, id);
        }
        return delays.of(thread, id);
    }

    @Override
    public void print(byte[] bytes, int from, int length) {
        log.print(bytes, from, length);
    }

    private void onReached(TestIdentifier node) {
        predecessor = null;
        depth = Math.max(depth, Target.depthOf(node));
        if (node.isTest() && exception == null) {
            result.put("display_name", node.getDisplayName());
        }
    }

    private void succeed(TestIdentifier node) {
        if (target.contains(node) && node.isTest()) {
            conclude(Outcome.PASSED, "", "");
        } else if (target.contains(node) && running.isEmpty() && !hasBegun) {
            conclude(Outcome.SKIPPED, "the method makes no tests", "");
        } else if (target.isFirstInvocationOf(node) && depth == Target.depthOf(node)) {
            conclude(Outcome.SKIPPED, "the test has no invocations", "");
        }
    }

    /** TestNG also skips a test whose data provider or dependency has failed. A dependency gives a bare Throwable. */
    private void abort(TestIdentifier node, Throwable cause) {
        boolean isMeant = cause.getClass() == Throwable.class ? failedPredecessor == null
            : Failure.causesOf(cause).stream().anyMatch(it -> it.getClass().getName().endsWith("SkipException"));
        if (isMeant || hadDelays || !Platform.engineOf(UniqueId.parse(node.getUniqueId())).equals(Platform.TESTNG)) {
            conclude(Outcome.SKIPPED, Objects.requireNonNullElse(cause.getMessage(), cause.toString()), "");
        } else {
            unreached = "TestNG has not run the test, because " + (failedPredecessor == null
                ? "of " + Failure.textOf(cause) : "the earlier test \"" + failedPredecessor + "\" has failed");
        }
    }

    private void noteThrow(Throwable e) {
        process.meetings().close();
        thrown = thrown == null ? new Thrown(process.now(), process.expiredWaitMs(), process.dumpOfTimeout(e)) : thrown;
    }

    private void fail(Throwable cause) {
        noteThrow(cause);
        exception = exception == null ? cause : exception;
        Failure failure = Failure.of(cause, method);
        Symptom.Kind own = Failure.kindOf(cause, method, thrown.expiredWaitMs > 0);
        boolean isTimeout = own.isTimeout();
        boolean isExcused = isTimeout && delays.explainTimeout(thrown.atMs, thrown.expiredWaitMs);
        result.putIfAbsent("threads", isTimeout ? thrown.threads : null);
        result.putIfAbsent("failed_at_ms", thrown.atMs);
        List<Throwable> causes = Failure.causesOf(cause);
        if (causes.getLast() instanceof ClassNotFoundException missing
            && causes.stream().anyMatch(NoClassDefFoundError.class::isInstance)) {
            conclude(Outcome.NO_RESULT, "the class path lacks " + missing.getMessage() + "\n" + failure.text(), "");
        } else if (!hadDelays && cause.getClass().getName().equals("org.testng.TestNGException")) {
            // For example, a parameter is in a suite file, which kraftbed does not read.
            conclude(Outcome.NO_RESULT, "TestNG cannot start the test\n" + failure.text(), "");
        } else {
            String note = failedPredecessor == null ? "" : "\nthe earlier test \"" + failedPredecessor + "\" fails too";
            Outcome found = isExcused ? Outcome.TIMED_OUT : Outcome.FAILED;
            if (found.compareTo(outcome) > 0) {
                kind = own;
            } else if (!result.get("message").toString().contains(failure.place())) {
                result.put("message", result.get("message") + "\na further test fails with " + failure.place());
            }
            kind = kind == null ? own : kind;
            failures.add(cause);
            conclude(found, failure.text() + note, failure.place());
        }
    }

    private void conclude(Outcome found, String message, String place) {
        if (found.compareTo(outcome) > 0) {
            outcome = found;
            result.putAll(Map.of("message", message, "place", place));
        }
    }
}
