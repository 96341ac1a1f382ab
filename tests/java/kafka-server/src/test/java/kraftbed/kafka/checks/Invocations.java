package kraftbed.kafka.checks;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import kraftbed.kit.Invocation;
import org.junit.jupiter.api.function.ThrowingSupplier;

/** Makes the argument of a method that is marked with {@code Around}. */
final class Invocations {
    private Invocations() { }

    static Invocation of(ThrowingSupplier<?> original, Object receiver, Object... arguments)
        throws ReflectiveOperationException {
        var get = MethodHandles.lookup().findVirtual(ThrowingSupplier.class, "get", MethodType.genericMethodType(0));
        return new Invocation(MethodHandles.dropArguments(get.bindTo(original), 0, Object.class, Object[].class),
            receiver, arguments);
    }
}
