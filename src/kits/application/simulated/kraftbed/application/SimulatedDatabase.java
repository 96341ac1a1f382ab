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
    private static final int SLOW_MS_MAX = 2000;
    private static final int SLOW_ONE_IN = 200;
    private static final int FAILS_ONE_IN = 200;

    /** The rows, and all their changes in order. */
    record Content(Map<String, String> rows, List<Row> changes) { }

    SimulatedDatabase(String name) {
        super(name);
    }

    @Override
    public <T> T transaction(Function<Map<String, String>, T> code) {
        travel("loses its request to " + name);
        Content content = content();
        while (true) {
            int version = content.changes.size();
            Map<String, String> copy = new TreeMap<>(content.rows);
            T result = code.apply(copy);
            if (version == content.changes.size()) {
                commit(content, copy);
                travel("loses the response of " + name);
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
    private void travel(String loss) {
        boolean hasFaults = Run.current().phase == Run.Phase.FAULTS;
        boolean isSlow = hasFaults && AimedFaults.draw(SLOW_ONE_IN) == 0;
        Instance.sleep(1 + AimedFaults.draw(isSlow ? SLOW_MS_MAX : LATENCY_MS_MAX));
        if (hasFaults && AimedFaults.draw(FAILS_ONE_IN) == 0) {
            Run.current().tell(new Event.Trouble(), loss + ", so the call throws Unavailable");
            throw new Unavailable(name);
        }
    }

    private Content content() {
        return Run.current().databases.computeIfAbsent(name, _ -> new Content(new TreeMap<>(), new ArrayList<>()));
    }
}
