package kraftbed.junit;

import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import kraftbed.jvm.threads.LoneProcess;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;
import kraftbed.protocol.Message;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** One test with one seed: JUnit's launcher in a {@link LoneProcess}, with delays during the test's own method. */
public final class TestRun implements LoneProcess.Driver, TestExecutionListener {
    final Log log;
    final LoneProcess process;
    /** Null unless the run is observed. */
    final Recorder recorder;
    /** The first exception that has failed the test, or null. */
    Throwable exception;
    private final Message request;
    private final Sequel sequel;
    private final Delays delays;
    private final List<String> uncaught = new ArrayList<>();
    private final Map<String, Object> result = new TreeMap<>();
    /** The name of the running test's method, if Jupiter calls that method. */
    private String awaited;
    private Method method;
    private Thrown thrown;
    private Outcome outcome = Outcome.ABSENT;

    /** With several results, the latest of these counts. */
    private enum Outcome { ABSENT, SKIPPED, PASSED, TIMED_OUT, FAILED, BLOCKED, NO_RESULT, NOT_SIMULATED }

    /** The moment at which the test's method has thrown. Only a recorded run has {@code threads}. */
    private record Thrown(long atMs, long expiredWaitMs, Map<String, Object> threads) { }

    TestRun(Message request) {
        this(request, Plan.of(request), null);
    }

    TestRun(Message request, Plan plan, Recorder recorder) {
        this.request = request;
        this.recorder = recorder;
        sequel = request.fields().get("followed") instanceof Long moment ? new Sequel(moment, recorder) : null;
        process = new LoneProcess(request.number("seed"), this);
        log = new Log(process, request.text("log_level"), recorder);
        Story story = request.isOn("is_recorded") ? new Story(process, log) : null;
        delays = new Delays(process, plan, story, sequel);
        if (request.isOn("is_recorded")) {
            process.recordWaits();
        }
    }

    /** Null outside a run. */
    static TestRun current() {
        return LoneProcess.current() instanceof LoneProcess lone && lone.driver() instanceof TestRun run ? run : null;
    }

    static Launcher launcher() {
        return LauncherFactory.create(
            LauncherConfig.builder().enableTestExecutionListenerAutoRegistration(false).build());
    }

    static String typeOf(TestIdentifier test) {
        return UniqueId.parse(test.getUniqueId()).getLastSegment().getType();
    }

    /** A set-up that starts a cluster often has timeouts that no test means to check, so it gets no delays. */
    @Around("org.junit.jupiter.engine.execution.MethodInvocation.proceed")
    public static Object invoke(Invocation call) throws Throwable {
        Executable called = ((ReflectiveInvocationContext<?>) call.receiver()).getExecutable();
        if (!(current() instanceof TestRun run) || !called.getName().equals(run.awaited)) {
            return call.proceed();
        }
        run.method = (Method) called;
        run.delays.begin();
        try {
            return call.proceed();
        } catch (Throwable e) {
            run.noteThrow(e);
            throw e;
        } finally {
            run.delays.end();
        }
    }

    Map<String, Object> play() {
        LoneProcess.Ending ending = process.run(ProjectFiles::mount, request.number("limit_ms"), this::execute);
        String first = ending.text().lines().findFirst().orElse("");
        switch (ending.reason()) {
            case FINISHED -> { }
            case CRASHED -> conclude(Outcome.FAILED, ending.text(), first);
            case BLOCKED -> conclude(outcome == Outcome.FAILED ? outcome : Outcome.BLOCKED, ending.text(), "");
            case NOT_SIMULATED -> conclude(Outcome.NOT_SIMULATED, ending.text(), first);
        }
        if (outcome == Outcome.BLOCKED || ending.reason() == LoneProcess.Reason.CRASHED) {
            result.putIfAbsent("threads", process.dumpOfEnding());
        }
        result.putAll(Map.of("outcome", outcome.name().toLowerCase(Locale.ROOT), "digest",
            "0x%016x".formatted(process.digest()), "virtual_ms", process.now(), "size", delays.size(), "delays",
            delays.told(), "uncaught", uncaught, "log", log.lines(), "sequel",
            sequel == null ? List.of() : sequel.moments));
        result.put("limits", MetLimits.of(process, exception));
        return result;
    }

    private void execute() {
        Thread.setDefaultUncaughtExceptionHandler((thread, e) -> {
            uncaught.add("the thread \"" + thread.getName() + "\" has died of " + Failure.textOf(e));
            e.printStackTrace();
        });
        try {
            launcher().execute(LauncherDiscoveryRequestBuilder.request()
                .selectors(request.texts("ids").stream().map(DiscoverySelectors::selectUniqueId).toList())
                .configurationParameter("junit.jupiter.execution.parallel.enabled", "false").build(), this);
        } catch (RuntimeException | Error e) {
            fail(e);
        }
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        if (!test.isTest()) {
            return;
        }
        result.put("display_name", test.getDisplayName());
        thrown = null;
        if (typeOf(test).matches("method|test-template-invocation")
            && test.getSource().orElse(null) instanceof MethodSource source) {
            awaited = source.getMethodName();
        } else {
            delays.begin();
        }
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        if (test.isTest()) {
            result.put("display_name", test.getDisplayName());
        }
        conclude(Outcome.SKIPPED, reason, "");
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult end) {
        delays.end();
        Throwable cause = end.getThrowable().orElseGet(AssertionError::new);
        switch (end.getStatus()) {
            case SUCCESSFUL -> conclude(test.isTest() ? Outcome.PASSED : Outcome.ABSENT, "", "");
            case ABORTED -> conclude(Outcome.SKIPPED, String.valueOf(cause.getMessage()), "");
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

    private void noteThrow(Throwable e) {
        thrown = thrown == null ? new Thrown(process.now(), process.expiredWaitMs(), process.dumpOfTimeout(e)) : thrown;
    }

    private void fail(Throwable cause) {
        noteThrow(cause);
        exception = exception == null ? cause : exception;
        Failure failure = Failure.of(cause, method);
        boolean isTimeout = failure.namesTimeout() || thrown.expiredWaitMs > 0;
        boolean isExcused = isTimeout && delays.explainTimeout(thrown.atMs, thrown.expiredWaitMs);
        result.putIfAbsent("threads", isTimeout ? thrown.threads : null);
        result.putIfAbsent("failed_at_ms", thrown.atMs);
        List<Throwable> causes = Failure.causesOf(cause);
        if (causes.getLast() instanceof ClassNotFoundException missing
            && causes.stream().anyMatch(NoClassDefFoundError.class::isInstance)) {
            conclude(Outcome.NO_RESULT, "the class path lacks " + missing.getMessage() + "\n" + failure.text(), "");
        } else {
            conclude(isExcused ? Outcome.TIMED_OUT : Outcome.FAILED, failure.text(), failure.place());
        }
    }

    private void conclude(Outcome found, String message, String place) {
        if (found.compareTo(outcome) > 0) {
            outcome = found;
            result.putAll(Map.of("message", message, "place", place));
        }
    }
}
