package kraftbed.junit;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.Optional;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * The hooks in JUnit 3 to 6. A project has only some of these classes, so the hooks use reflection.
 *
 * <p>A set-up that starts a cluster often has timeouts that no test means to check. So most hooks tell the run when the
 * test's own method is called.
 */
public final class Frameworks {
    private Frameworks() { }

    @Around(value = "org.junit.jupiter.engine.execution.MethodInvocation.proceed", isOptional = true)
    public static Object callInJupiter(Invocation call) throws Throwable {
        String name = ((Method) read(call.receiver(), "getExecutable")).getName();
        return TestRun.current() instanceof TestRun run && run.awaits(name) ? run.call(name, call) : call.proceed();
    }

    @Around(value = "org.junit.runners.model.FrameworkMethod.invokeExplosively", isOptional = true)
    public static Object callInJunit4(Invocation call) throws Throwable {
        Method method = (Method) read(call.receiver(), "getMethod");
        return TestRun.current() instanceof TestRun run
            && (run.awaits(method.getName()) || annotation(method, "org.junit.Test").isPresent())
            ? run.call(method.getName(), call) : call.proceed();
    }

    @Around(value = "junit.framework.TestCase.runTest", isOptional = true)
    public static Object callInJunit3(Invocation call) throws Throwable {
        return TestRun.current() instanceof TestRun run ? run.call((String) read(call.receiver(), "getName"), call)
            : call.proceed();
    }

    /** JUnit 4 puts parameters into ids, and their text may differ in each run. The engine numbers equal ids. */
    @Around(value = "org.junit.vintage.engine.support.UniqueIdStringifier.apply", isOptional = true)
    public static Object dropParameters(Invocation call) throws Throwable {
        return call.proceed().toString().replaceFirst("(?s)^([^\\[( ]*)\\[.*](\\([^()]*\\))?$", "$1[]$2");
    }

    /** Pruning hides the methods of a class template, and a suite prunes before any filter sees them. */
    @Around(value = "org.junit.jupiter.engine.descriptor.ClassTemplateTestDescriptor.prune", isOptional = true)
    public static Object keepMethods(Invocation call) throws Throwable {
        return Discovery.current() == null ? call.proceed() : null;
    }

    @Around(value = "org.junit.platform.launcher.core.DiscoveryIssueCollector.issueEncountered", isOptional = true)
    public static Object noteIssue(Invocation call) throws Throwable {
        Object issue = call.arguments()[1];
        if (Discovery.current() instanceof Discovery discovery && !read(issue, "severity").toString().equals("INFO")) {
            discovery.onIssue(((Optional<?>) read(issue, "source")).orElse(null), (String) read(issue, "message"));
        }
        return call.proceed();
    }

    /** Also finds an inherited annotation, and one on another annotation. */
    static Optional<? extends Annotation> annotation(AnnotatedElement element, String type) {
        try {
            return AnnotationSupport.findAnnotation(element, Class.forName(type).asSubclass(Annotation.class));
        } catch (ClassNotFoundException e) {
            return Optional.empty();
        }
    }

    static Object read(Object from, String getter) {
        try {
            Method method = (from instanceof Annotation it ? it.annotationType() : from.getClass()).getMethod(getter);
            method.setAccessible(true);
            return method.invoke(from);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
