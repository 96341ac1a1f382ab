package kraftbed.kafka.clients;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kraftbed.kafka.causes.Names;
import kraftbed.kafka.settings.Configuration;
import kraftbed.kafka.settings.Draws;
import kraftbed.kafka.settings.Part;
import kraftbed.kafka.settings.Settings;
import kraftbed.kit.Node;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;

/** The settings of the workload's topics. */
final class Topics {
    private Topics() { }

    /** The topics with which a run begins. */
    static List<NewTopic> first(Node machine) {
        long election = machine.electionTimeout().toMillis();
        Settings numbers = new Settings();
        if (Configuration.hasTieredStorage(machine)) {
            numbers.require("remote.storage.enable", true).require("local.retention.ms", 2 * election);
        }
        Settings cleaned = !machine.isOn("compaction") ? new Settings().require("retention.ms", 6 * election)
            : new Settings().require("cleanup.policy", "compact").require("min.cleanable.dirty.ratio", 0);
        return List.of(create(machine, Run.NUMBERS, (int) machine.number("partitions"), numbers),
            create(machine, Names.CLEANED, 1, cleaned), create(machine, Run.RESULTS, 1, new Settings()));
    }

    /** Topics that come and go have two replicas. */
    static NewTopic create(Node machine, String name, int partitions, Settings settings) {
        int replicas = Math.min(Configuration.replicas(machine), Run.of(machine).topics.isEmpty() ? 3 : 2);
        return new Draws(machine, name + " " + Run.of(machine).nextId()).create(Part.TOPIC, settings, all -> {
            Map<String, String> texts = new TreeMap<>();
            all.forEach((setting, value) -> texts.put(setting, value.toString()));
            // The simulator has no room for a segment of the default size.
            if (texts.containsKey("preallocate")) {
                texts.put("segment.bytes", "" + (1 << 20));
            }
            return new NewTopic(name, partitions, (short) replicas).configs(texts);
        });
    }

    static ConfigResource resource(String topic) {
        return new ConfigResource(ConfigResource.Type.TOPIC, topic);
    }
}
