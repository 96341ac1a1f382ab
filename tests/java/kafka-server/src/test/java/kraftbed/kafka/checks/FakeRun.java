package kraftbed.kafka.checks;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import kraftbed.kit.Core;
import kraftbed.kit.Faults;
import kraftbed.kit.Node;
import kraftbed.kit.Simulator;

/** Stands in for the kit: a run with three servers, which keeps what the checks report. A new one replaces the last. */
final class FakeRun extends Simulator implements Node {
    /** The machine of the calling thread. Clients have the ids from 3 on. */
    int id;
    boolean hasDiskError;
    long settingsSeed;
    long nowMs;
    final List<Integer> observers = new ArrayList<>();
    final Set<String> flags = new HashSet<>();
    final Map<String, List<Integer>> roles = new HashMap<>();
    /** Each broken assertion, as its name, a colon and its details. */
    final List<String> failures = new ArrayList<>();
    final List<String> findings = new ArrayList<>();
    final List<Map<String, ?>> outputs = new ArrayList<>();
    private final Map<Class<?>, Object> shared = new HashMap<>();
    private final Map<List<?>, Long> faultsMs = new HashMap<>();

    FakeRun() {
        install(this);
    }

    /** A fault touches this machine now, for a moment. */
    void touch(Faults.Kind kind, int machine) {
        faultsMs.put(List.of(kind, machine), nowMs);
    }

    /** No cause reaches so far. */
    void passMinute() {
        nowMs += 60_000;
    }

    @Override
    public long trueTimeMs() {
        return nowMs;
    }

    @Override
    public boolean hasFault(Faults.Kind kind, int machine, long sinceMs) {
        return faultsMs.get(List.of(kind, machine)) instanceof Long time && time >= sinceMs;
    }

    @Override
    protected Node current() {
        return this;
    }

    @Override
    protected void fail(String assertion, String details, Object[] arguments) {
        failures.add(assertion + ": " + details);
    }

    @Override
    protected boolean hasDiskError() {
        return hasDiskError;
    }

    @Override
    public int id() {
        return id;
    }

    @Override
    public List<Integer> voters() {
        return List.of(0, 1, 2);
    }

    @Override
    public List<Integer> observers() {
        return observers;
    }

    @Override
    public Map<String, List<Integer>> roles() {
        return roles;
    }

    @Override
    public long number(String setting) {
        return Map.of("settings_seed", settingsSeed, "partitions", 1L, "weight_change_voters", 0L,
            "election_timeout_ms", 500L, "request_timeout_ms", 1000L).get(setting);
    }

    @Override
    public boolean isOn(String setting) {
        return flags.contains(setting);
    }

    @Override
    public <T> T shared(Class<T> type, Supplier<T> create) {
        return type.cast(shared.computeIfAbsent(type, _ -> create.get()));
    }

    @Override
    public void output(String type, Map<String, ?> fields) {
        outputs.add(fields);
    }

    @Override
    public void reportFinding(String workaround, String finding, String text) {
        findings.add(finding);
    }

    @Override
    protected void serve(Core.Description core) { }

    @Override
    protected void declare(String kind, String assertion) { }

    @Override
    protected void count(String output, String assertion) { }

    @Override
    protected void declareChecklist(String list, Collection<String> items) { }

    @Override
    protected void use(String list, String item) { }

    @Override
    protected void aimPause() { }

    @Override
    public void log(String level, Supplier<String> text) { }

    @Override
    public void explainExit(Supplier<String> reason) { }

    @Override
    public void crash(String reason) { }

    @Override
    public void restart(String reason) { }
}
