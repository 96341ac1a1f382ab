package kraftbed.application;

import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Writes the scenario of a test: its nodes, and the faults of production. */
final class Scenario {
    /**
     * Brokers lose neither power nor disks, so Kafka keeps all acknowledged records. Sessions last about 4 seconds, and
     * a client gives up after 6.
     */
    private static final String TEXT = """
        {
          "about": "The instances of a Kafka application meet the faults of production.",
          "version": 1,
          "voters": %d,
          "roles": { %s },
          "settings": { "election_timeout": "700ms", "election_backoff_max": "700ms", "fetch_timeout": "2s",
            "fetch_max_wait": "500ms", "request_timeout": "3s", "latency": ["1ms", "6ms"], "sync": ["200us", "8ms"] },
          "workload": [{ "clients": 1, "kind": "producer", "rate": "1/s" }],
          "core_settings": { "workload_rate": %d, "partitions": 2, "settings_seed": 0, "without_syncs": true,
            "authentication": false, "counters_near_limits": false, "dynamic_quorum": false, "short_timers": false,
            "two_log_folders": false, "rare_pauses": 0 },
          "steps": [
            { "let": { "instances": %s }, "do": [%s] },
            { "when": { "acknowledged": 2 }, "after": "1s", "do": "heal" },
            { "repeat": [2, 3], "steps": [
              { "after": ["500ms", "2s"], "let": { "instance": { "any": "instances" }, "broker": { "any": "voters" } },
                "do": { "odds": "1/2", "one_of": [
                  { "kill": "broker" }, { "shutdown": "broker" }, { "isolate": "broker" },
                  { "cut_one_way": [["broker", "instance"]] },
                  { "reset": [["voters", "instances"]], "odds": "1/10" }
                ] } },%s
              { "after": ["0s", "1s"], "do": { "one_of": [
                { "kill": "instance", "lasting": ["100ms", "6s"] }, %s, { "shutdown": "instance" },
                { "pause": "instance" }, { "isolate": "instance" }, { "cut_one_way": [["voters", "instance"]] }
              ] } },
              { "repeat": [0, 1], "steps": [{ "after": ["4s", "7s"], "do": { "restart": "voters" } }] },
              { "after": ["500ms", "3s"], "do": ["heal", { "restart": "all" }] }
            ] },
            { "repeat": [0, 1], "steps": [
              { "after": ["4s", "7s"], "do": { "shutdown": "instance" } },
              { "after": ["6s", "8s"], "do": { "restart": "instance" } }
            ] },
            { "repeat": [0, 1], "steps": [
        %s
            ] }
          ],
          "duration": "1s"
        }
        """;
    /** A dependency loses neither power nor its disk. */
    private static final String OUTAGE = """

        { "after": ["0s", "1s"], "let": { "dependency": { "any": %s } }, "do": { "odds": "2/3", "one_of": [
          { "kill": "dependency", "lasting": ["100ms", "4s"] }, { "pause": "dependency", "lasting": ["500ms", "6s"] },
          { "cut": [["dependency", "instance"]] }, { "reset": [["dependency", "instances"]], "odds": "1/50" },
          { "stall": [["dependency", "instances"]], "by": ["200ms", "3s"], "odds": "1/10" }
        ] } },""";

    private Scenario() { }

    /** {@code core} is the command that runs the instances. */
    static String of(Testbed bed, String core) {
        StringJoiner roles = new StringJoiner(", ");
        StringJoiner addedLater = new StringJoiner(", ");
        StringJoiner restartsInTurn = new StringJoiner(",\n");
        bed.programs().forEach(program -> roles.add(
            quoted(program.role) + ": { \"nodes\": " + program.instances + ", \"core\": " + quoted(core) + " }"));
        int node = bed.brokers;
        for (Application application : bed.applications) {
            for (int instance = 0; instance < application.instances; instance++, node++) {
                if (instance > 0) {
                    addedLater.add("{ \"shutdown\": " + node + ", \"odds\": \"1/4\" }");
                }
                restartsInTurn.add("      { \"after\": [\"1s\", \"3s\"], \"do\": { \"shutdown\": " + node + " } }");
                restartsInTurn.add("      { \"after\": [\"0s\", \"2s\"], \"do\": { \"restart\": " + node + " } }");
            }
        }
        List<String> names = bed.applications.stream().map(application -> quoted(application.role)).toList();
        return String.format(Locale.ROOT, TEXT, bed.brokers, roles, bed.recordsPerSecond, names, addedLater,
            outageOfDependency(bed), replacement(bed), restartsInTurn);
    }

    private static String outageOfDependency(Testbed bed) {
        List<String> roles = bed.dependencies.stream().map(it -> quoted(it.program.role)).toList();
        return roles.isEmpty() ? "" : OUTAGE.formatted(roles);
    }

    /** The action that gives an instance an empty disk, if any application allows that. */
    private static String replacement(Testbed bed) {
        List<String> roles =
            bed.applications.stream().filter(it -> !it.hasDurableDisk).map(it -> quoted(it.role)).toList();
        return roles.isEmpty() ? "{ \"kill\": \"instance\" }" : "{ \"wipe\": { \"any\": " + roles + " } }";
    }

    /** The nodes as a story names them. */
    static String legend(Testbed bed) {
        StringJoiner all = new StringJoiner("; ").add("Kafka runs on " + nodes(0, bed.brokers));
        int first = bed.brokers;
        for (Application application : bed.programs().toList()) {
            all.add(application.name + " on " + nodes(first, application.instances));
            first += application.instances;
        }
        return all.add("the test on c0").toString();
    }

    private static String nodes(int first, int count) {
        return IntStream.range(first, first + count).mapToObj(id -> "n" + id).collect(Collectors.joining(" "));
    }

    private static String quoted(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
