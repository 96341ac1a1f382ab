package kraftbed.kit;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Describes a server to kraftbed. An adapter's {@code main} fills one in, and calls {@link #serve}. */
public final class Core {
    private final String name;
    private final String version;
    private final Map<String, List<?>> settings = new LinkedHashMap<>();
    private final Map<String, Object> deployed = new LinkedHashMap<>();
    private final List<String> features = new ArrayList<>();
    private final List<String> faults = new ArrayList<>();
    private final List<String> workarounds = new ArrayList<>();
    private Workload<?> workload;
    private Function<Boolean, Describer> describers;

    /** Starts a server on a node. */
    @FunctionalInterface
    public interface Starter<S extends Server> {
        /** Returns when the server is ready. After an exception, the node starts again later. */
        S start(Node node) throws Exception;
    }

    /** All that {@link #serve} passes on. Only the kit reads it. */
    public record Description(
        String name, String version, Map<String, List<?>> settings, Map<String, Object> deployed,
        List<String> features, List<String> faults, List<String> workarounds, Workload<?> workload,
        Function<Boolean, Describer> describers, Class<?> type, Starter<?> starter) { }

    /** Reports name the server and its version. */
    public Core(String name, String version) {
        this.name = name;
        this.version = version;
    }

    /** A number that each run draws, for {@link Node#number}. Both ends are included. */
    public Core number(String setting, long least, long most) {
        settings.put(setting, List.of(least, most));
        return this;
    }

    /** A flag that is on in half of the runs, for {@link Node#isOn}. */
    public Core flag(String setting) {
        settings.put(setting, List.of(false, true));
        return this;
    }

    /** A flag that only a scenario or a {@code +} word turns on. */
    public Core option(String setting) {
        settings.put(setting, List.of(false, false));
        return this;
    }

    /** A number as it is in production. A run that measures gets this value, and draws no flag and no weight. */
    public Core deployed(String setting, long value) {
        deployed.put(setting, value);
        return this;
    }

    /** A flag that is on in production, and so in a run that measures. */
    public Core deployed(String setting) {
        deployed.put(setting, true);
        return this;
    }

    /** A flag that is on if a list of known findings names it as a cure. It calls {@link Node#reportFinding}. */
    public Core workaround(String setting) {
        workarounds.add(setting);
        return this;
    }

    /** A feature of the protocol that needs no code in the kit, such as {@code detects_changed_bytes}. */
    public Core feature(String feature) {
        features.add(feature);
        return this;
    }

    /** A fault that not every server survives, such as {@code wipe}. */
    public Core fault(String fault) {
        faults.add(fault);
        return this;
    }

    /** A server that is no {@link Store} must have a workload. */
    public Core workload(Workload<?> clients) {
        workload = clients;
        return this;
    }

    /** Names messages in traces. The function gets whether this end has opened the connection. */
    public Core describe(Function<Boolean, Describer> describerOfConnection) {
        describers = describerOfConnection;
        return this;
    }

    /** Answers the simulator until its input ends. The methods that {@code type} overrides say what it can do. */
    public <S extends Server> void serve(Class<S> type, Starter<S> starter) {
        Simulator.get().serve(new Description(
            name, version, settings, deployed, features, faults, workarounds, workload, describers, type, starter));
    }
}
