package api;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import kraftbed.kit.*;

/**
 * The JVM kit's interface at commit 71d7556f, without the items that only the kit uses. The rest of this project is
 * the one that {@code core new --kit java-server} wrote then. Never edit either.
 */
final class At71d7556f {
    static <S extends Server> void core(
        String text, long number, Workload<?> workload, Function<Boolean, Describer> describers, Class<S> type,
        Core.Starter<S> starter) {
        Core core = new Core(text, text).number(text, number, number).flag(text).option(text).workaround(text);
        core = core.feature(text).fault(text).workload(workload).describe(describers);
        core.<S>serve(type, starter);
    }

    static <C> Workload<C> workload(Workload.Connector<C> connector, Workload.Part<C> part, String name, int weight) {
        return new Workload<C>(connector).setUp(part).operation(name, weight, part).check(part);
    }

    static void call(Call call, String text) {
        Long number = call.number();
        Duration timeout = call.timeout();
        String description = call.description();
        call.describe(text);
        call.append(text);
    }

    static void assertions(String text, boolean holds) {
        new Always(text).check(holds, text);
        new Always(text).check(holds, text, 1, new Object());
        new Sometimes(text).happensIf(holds);
    }

    /** Only the kit implements a node, so it may gain methods. */
    static <T> T node(String text, Supplier<String> later, Map<String, ?> fields, Class<T> type, Supplier<T> create) {
        Node node = Node.current();
        Integer id = node.id();
        String host = Node.host(id);
        List<Integer> voters = node.voters(), observers = node.observers();
        Long number = node.number(text);
        boolean isOn = node.isOn(text), hasLostPower = node.hasLostPower();
        Duration election = node.electionTimeout(), request = node.requestTimeout();
        node.log(text, later);
        node.output(text, fields);
        node.explainExit(later);
        node.crash(text);
        node.restart(text);
        node.reportFinding(text, text, text);
        return node.shared(type, create);
    }

    @Intercepts
    public static void close(Intercepted receiver) { }

    public static final class Intercepted {
        public void close() { }
    }

    // These fail if an interface requires a further method, or if one of its methods is removed or changed.

    static <S extends Server, C> void functions(Core.Starter<S> starter, Workload.Connector<C> connector, Workload.Part<C> part) {
        Core.Starter<S> starts = (Node node) -> mayThrow(starter.start(node));
        Workload.Connector<C> connects = (Node machine) -> mayThrow(connector.connect(machine));
        Workload.Part<C> runs = (C client, Call call) -> part.run(mayThrow(client), call);
        Describer describes = (ByteBuffer bytes) -> "";
    }

    static <T> T mayThrow(T value) throws Exception {
        return value;
    }

    static class WholeDescriber implements Describer {
        @Override public String sent(ByteBuffer bytes) { return null; }
        @Override public void received(ByteBuffer bytes) { }
    }

    static class LeastServer implements Server { }

    static class WholeServer implements Server {
        @Override public void shutdown() throws Exception { }
        @Override public boolean leads() { return false; }
        @Override public Set<String> ledPartitions() { return null; }
    }

    static class LeastStore implements Store {
        @Override public void put(String key, byte[] value) throws Exception { throw new Store.Refused(key); }
        @Override public byte[] get(String key) throws Exception { return null; }
        @Override public byte[] compareAndSet(String key, byte[] expected, byte[] value) throws Exception { return null; }
    }

    static class WholeStore extends LeastStore {
        @Override public byte[] getLocal(String key) throws Exception { return null; }
        @Override public void delete(String key) throws Exception { }
        @Override public void setUp() throws Exception { }
    }
}
