package kraftbed.application;

import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/** Lets a {@link KraftbedTest} describe its application, and then has kraftbed make the runs. */
final class TestExtension implements ParameterResolver, InvocationInterceptor {
    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == Testbed.class;
    }

    @Override
    public Testbed resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return new Testbed(context.getRequiredTestMethod().getAnnotation(KraftbedTest.class).brokers(), Database::new);
    }

    @Override
    public void interceptTestMethod(InvocationInterceptor.Invocation<Void> invocation,
        ReflectiveInvocationContext<Method> call, ExtensionContext context) throws Throwable {
        List<Class<?>> parameters = List.of(call.getExecutable().getParameterTypes());
        Testbed.require(parameters.equals(List.of(Testbed.class)), "the parameters " + parameters, "only a Testbed");
        invocation.proceed();
        Testbed bed = (Testbed) call.getArguments().get(0);
        bed.validate();
        bed.programs().forEach(application -> application.projectFiles.forEach(path ->
            Testbed.require(Files.isRegularFile(Path.of(path)), "no file " + path, "a path in the project's folder")));
        new Runs(bed, context).make();
    }
}
