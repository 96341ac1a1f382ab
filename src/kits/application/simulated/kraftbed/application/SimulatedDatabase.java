package kraftbed.application;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One process's connection to a {@link Database}. */
final class SimulatedDatabase extends Database {
    private static final int LATENCY_MS_MAX = 5;

    /** The rows, and all their changes in order. */
    record Content(Map<String, String> rows, List<Row> changes) { }

    SimulatedDatabase(String name) {
        super(name);
    }

    @Override
    public <T> T transaction(Function<Map<String, String>, T> code) {
        CallFaults.Fate fate = Run.current().callFaults.draw(Instance.current());
        if (fate.delayMs() > 0) {
            Run.current().tell(new Event.Trouble(), "its call to " + name + " takes " + fate.delayMs() + " ms");
            Instance.sleep(fate.delayMs());
        }
        travel(fate, CallFaults.Loss.REQUEST, "loses its request to " + name);
        Content content = content();
        while (true) {
            int version = content.changes.size();
            Map<String, String> copy = new TreeMap<>(content.rows);
            T result = code.apply(copy);
            if (version == content.changes.size()) {
                commit(content, copy);
                travel(fate, CallFaults.Loss.RESPONSE, "loses the response of " + name);
                return result;
            }
        }
    }

    @Override
    List<Row> results() {
        return List.copyOf(content().changes);
    }

    private void commit(Content content, Map<String, String> rows) {
        List<Row> changed = Stream.concat(content.rows.keySet().stream(), rows.keySet().stream())
            .filter(key -> !Objects.equals(content.rows.get(key), rows.get(key))).distinct()
            .map(key -> new Row(key, rows.get(key))).toList();
        if (!changed.isEmpty()) {
            changed.forEach(row -> content.rows.compute(row.key(), (_, _) -> row.value()));
            content.changes.addAll(changed);
            String words = changed.stream().map(row -> pair(row.key(), row.value())).collect(Collectors.joining(", "));
            Run.current().tell(new Event.Write(name, changed), "writes " + words + " to " + name);
            Run.current().aimedFaults.reach(AimedFaults.Moment.DATABASE_WRITE);
        }
    }

    /** The way of a request or a response. */
    private void travel(CallFaults.Fate fate, CallFaults.Loss way, String loss) {
        Instance.sleep(1 + AimedFaults.draw(LATENCY_MS_MAX));
        if (fate.loss() == way) {
            Run.current().tell(new Event.Trouble(), loss + ", so the call throws Unavailable");
            throw new Unavailable(name);
        }
    }

    private Content content() {
        return Run.current().databases.computeIfAbsent(name, _ -> new Content(new TreeMap<>(), new ArrayList<>()));
    }
}
