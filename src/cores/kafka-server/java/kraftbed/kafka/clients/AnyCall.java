package kraftbed.kafka.clients;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import kraftbed.kafka.checks.Calls;
import kraftbed.kafka.common.release.Internals;
import kraftbed.kit.Node;
import org.apache.kafka.clients.admin.CreateDelegationTokenResult;
import org.apache.kafka.common.TopicPartition;

/** Calls a random method of one of Kafka's clients. {@link Calls} judges its exception and its duration. */
final class AnyCall {
    private final Node machine;
    private final List<Method> methods;

    /** The pattern names the methods that need a state which only other parts of the workload keep. */
    AnyCall(Node machine, Class<?> type, String leftOut) {
        this.machine = machine;
        Pattern names = Pattern.compile(leftOut);
        methods = Calls.methodsOf(type).stream().filter(it -> !names.matcher(it.getName()).matches()).toList();
    }

    /** Returns the name of the method. The partitions are those that a consumer has, if any. */
    String on(Object client, List<TopicPartition> assigned) {
        Method method = Run.draw(methods);
        Object[] arguments;
        try {
            arguments = new Arguments(machine, method, assigned).draw();
        } catch (Arguments.UnknownType e) {
            return on(client, assigned);
        }
        String name = method.getDeclaringClass().getSimpleName() + "." + method.getName();
        machine.log("INFO", () -> "the workload calls " + name + Arrays.toString(arguments));
        try {
            if (Internals.invoke(method, Calls.atRandom(client), arguments)
                instanceof CreateDelegationTokenResult result) {
                result.delegationToken().thenApply(token -> Run.of(machine).token = token.hmac());
            }
        } catch (RuntimeException e) {
            machine.log("INFO", () -> name + " throws " + e);
        }
        return method.getName();
    }
}
