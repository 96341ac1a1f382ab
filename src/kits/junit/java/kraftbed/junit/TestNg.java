package kraftbed.junit;

import static kraftbed.junit.Frameworks.read;

import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;

/** The hooks in TestNG. Its engine finds tests by a dry run before each run, which a test must not notice. */
public final class TestNg {
    private static final String TESTNG = "org.testng.internal.";
    private static final String LISTENERS = "Invoker.runInvokedMethodListeners";
    /** {@code ITestResult.STARTED}. */
    private static final int STARTED = 16;
    /** By class. Each run has its own static fields. */
    private static final Map<Object, Object> INSTANCES = new HashMap<>();

    private TestNg() { }

    @Around(value = {TESTNG + LISTENERS, TESTNG + "Base" + LISTENERS, TESTNG + "invokers.Base" + LISTENERS},
        isOptional = true)
    public static Object call(Invocation call) throws Throwable {
        if (!(TestRun.current() instanceof TestRun run) || !(boolean) read(call.arguments()[1], "isTestMethod")) {
            return call.proceed();
        }
        Object result = call.arguments()[2];
        if (call.arguments()[0].toString().equals("AFTER_INVOCATION")) {
            run.leaveMethod((Throwable) read(result, "getThrowable"));
            return call.proceed();
        }
        call.proceed();
        if (read(result, "getStatus").equals(STARTED)) {
            run.enterMethod((String) read(read(result, "getMethod"), "getMethodName"));
        }
        return null;
    }

    /** A method with a timeout runs in a further thread, and only that thread knows whether its wait has expired. */
    @Around(value = {TESTNG + "InvokeMethodRunnable.runOne", TESTNG + "invokers.InvokeMethodRunnable.runOne"},
        isOptional = true)
    public static Object callWithTimeout(Invocation call) throws Throwable {
        return TestRun.current() instanceof TestRun run && run.runningMethod() instanceof String name
            ? run.call(name, call) : call.proceed();
    }

    /** TestNG's engine names only the class of the method, whose instances may come from another class's factory. */
    @Around(value = "org.testng.TestNG.createCommandLineSuitesForMethods", isOptional = true)
    public static Object addFactory(Invocation call) throws Throwable {
        if (TestRun.current() instanceof TestRun run && call.arguments()[0] instanceof List<?> methods
            && methods.stream().noneMatch(it -> it.toString().startsWith(run.target.className + "."))) {
            call.arguments()[0] = Stream.concat(methods.stream(), Stream.of(run.target.className + ".-")).toList();
        }
        return call.proceed();
    }

    /** A constructor may open a port, so the run uses the instance of the dry run. */
    @Around(value = TESTNG + "ClassImpl.getDefaultInstance", isOptional = true)
    public static Object constructOnce(Invocation call) throws Throwable {
        // Reflection on the receiver itself would need Guice, which is optional.
        Object type = Class.forName("org.testng.IClass").getMethod("getRealClass").invoke(call.receiver());
        if (INSTANCES.get(type) == null) {
            INSTANCES.put(type, call.proceed());
        }
        return INSTANCES.get(type);
    }

    /**
     * Without its set-up, a data provider may have no rows, and the engine would miss the method. So the dry run skips
     * each method. TestNG 6 cannot skip for one of several instances.
     */
    @Around(value = {TESTNG + "Invoker.checkDependencies", TESTNG + "TestInvoker.checkDependencies",
        TESTNG + "invokers.TestInvoker.checkDependencies"}, isOptional = true)
    public static Object skipInDryRun(Invocation call) throws Throwable {
        return Boolean.getBoolean("testng.mode.dryrun")
            && ((long[]) read(read(call.arguments()[0], "getTestClass"), "getInstanceHashCodes")).length <= 1
            ? "the dry run calls no data provider" : call.proceed();
    }

    /** A sentence for each set-up in this class that the build also runs for other classes. */
    static List<String> unfollowed(Class<?> type) {
        return Modifier.isAbstract(type.getModifiers()) ? List.of() : Stream.of(type.getDeclaredMethods())
            .flatMap(method -> Stream.of(method.getAnnotations())).map(it -> it.annotationType())
            .filter(it -> it.getName().matches("org.testng.annotations.Before(Suite|Groups)"))
            .map(it -> "the @" + it.getSimpleName() + " method of " + type.getName()
                + " runs only for the tests of that class and of its subclasses")
            .toList();
    }
}
