package kraftbed.host;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kraftbed.jvm.classes.ProgramClasses;
import kraftbed.kit.Core;
import kraftbed.kit.Store;
import kraftbed.kit.Workload;

/** The answer to {@code hello}. The optional methods that a server overrides decide its features. */
final class Hello {
    private static final List<String> FEATURES = List.of("log", "settings", "cures", "streams", "wall_clock",
        "directories", "background_syncs", "disk_errors", "task_stalls", "rare_pauses", "thread_dumps", "assertions",
        "fresh_replays", "flow_control", "thread_steps");
    private static final List<String> FAULTS = List.of("cut", "cut_one_way", "isolate", "reset", "stall", "jitter",
        "pause", "kill", "slow_sync", "drift", "offset", "jump", "power", "torn", "lost_sectors", "lost_entries",
        "failed_sync", "kill_in_recovery", "disk_full");
    private static final Map<String, String> FEATURES_OF_METHODS = Map.of("leads", "leaders", "ledPartitions",
        "partitions", "getLocal", "local_reads", "delete", "deletes", "setUp", "set_up");
    /** More runs at once need more memory, and their objects no longer fit into the processor's cache. */
    private static final int WORLDS = Integer.getInteger("kraftbed.worlds", 2);

    private final Map<String, Object> fields = new LinkedHashMap<>();

    Hello(Core.Description core, Map<String, Object> assertions) {
        boolean isStore = Store.class.isAssignableFrom(core.type());
        if (!isStore && core.workload() == null) {
            throw new IllegalArgumentException(core.type().getName() + " is no Store, so the core needs a workload");
        }
        List<String> features = new ArrayList<>(FEATURES);
        List<String> faults = new ArrayList<>(FAULTS);
        features.addAll(core.features());
        faults.addAll(core.faults());
        features.add(isStore ? "key_values" : "server");
        new TreeMap<>(FEATURES_OF_METHODS).forEach((method, feature) -> {
            if (overrides(core.type(), method)) {
                features.add(feature);
            }
        });
        if (overrides(core.type(), "shutdown")) {
            faults.add("shutdown");
        }
        if (core.workload() != null) {
            Workload.Parts<?> parts = core.workload().parts();
            features.add("workload");
            fields.put("workload", new TreeMap<>(Map.of("operations", parts.weights(), "set_up", parts.setUp() != null,
                "check", parts.check() != null)));
        }
        if (!core.deployed().isEmpty()) {
            features.add("deployed");
            fields.put("deployed", core.deployed());
        }
        Map<String, List<?>> settings = new TreeMap<>(core.settings());
        settings.putIfAbsent("keep_failed_pages", List.of(false, false));
        fields.putAll(new TreeMap<>(Map.of("type", "hello_ok", "protocol", 1, "name", core.name(), "version",
            core.version(), "wire", "opaque", "files", "opaque", "disk", "blocking", "operations", List.of(),
            "observers", features.contains("fixed_observers"), "worlds", WORLDS)));
        fields.putAll(new TreeMap<>(Map.of("runtime", "Java " + Runtime.version().toString().split("[+-]")[0],
            "faults", faults, "features", features, "settings", settings, "assertions", assertions,
            "cures", Map.of("reporting", core.workarounds()), "libraries", libraries())));
        if (!Landlock.isAvailable()) {
            fields.put("warning", "this kernel offers no Landlock, so native code in the core can write real files");
        }
    }

    Map<String, Object> fields() {
        return fields;
    }

    private static boolean overrides(Class<?> type, String name) {
        return Arrays.stream(type.getMethods()).filter(method -> method.getName().equals(name))
            .map(Method::getDeclaringClass).anyMatch(owner -> !owner.getPackageName().equals("kraftbed.kit"));
    }

    /** The build has listed the hash of each library. */
    private static Map<String, String> libraries() {
        Map<String, String> hashes = new TreeMap<>();
        for (String line : ProgramClasses.list("libraries")) {
            hashes.put(line.substring(line.indexOf(' ') + 1), line.substring(0, line.indexOf(' ')));
        }
        return hashes;
    }
}
