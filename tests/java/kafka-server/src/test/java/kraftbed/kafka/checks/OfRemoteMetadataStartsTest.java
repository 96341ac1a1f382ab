package kraftbed.kafka.checks;

import static kraftbed.kafka.checks.Invocations.of;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import kraftbed.kafka.findings.OfRemoteMetadataStarts;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.ReplicaNotAvailableException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.ThrowingSupplier;

class OfRemoteMetadataStartsTest {
    private final FakeRun run = new FakeRun();

    @Test
    void onlyAnUninitializedManagerMakesASearchRetriable() {
        run.flags.add("retry_early_search");
        String state = "This instance is in invalid state, initialized: ";
        assertThrows(ReplicaNotAvailableException.class, () -> search(state + "false close: false"));
        assertThrows(IllegalStateException.class, () -> search(state + "true close: true"));
        assertThrows(IllegalStateException.class, () -> search("another mistake"));
    }

    @Test
    void onlyAPendingCallOfTheClosingManagerIsCancelled() throws Throwable {
        run.flags.add("cancel_remote_start");
        List<String> calls = new ArrayList<>();
        Object admin = Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Admin.class},
            (_, method, _) -> calls.add(method.getName()));
        ThrowingSupplier<?> timeout = () -> {
            throw new ExecutionException(null);
        };
        OfRemoteMetadataStarts.awaitTopic(of(() -> true, "initialized", admin));
        OfRemoteMetadataStarts.awaitTopic(of(() -> close("initialized"), "waiting", admin));
        assertEquals(List.of(), calls);
        assertThrows(ExecutionException.class, () -> OfRemoteMetadataStarts.findTopic(of(timeout, "waiting")));
        OfRemoteMetadataStarts.awaitTopic(of(() -> close("waiting"), "waiting", admin));
        assertEquals(List.of("close"), calls);
        assertEquals(true, OfRemoteMetadataStarts.findTopic(of(timeout, "waiting")));
    }

    private static void search(String error) throws Throwable {
        OfRemoteMetadataStarts.search(of(() -> {
            throw new IllegalStateException(error);
        }, null));
    }

    private static Object close(Object manager) throws Throwable {
        return OfRemoteMetadataStarts.close(of(() -> null, manager));
    }
}
