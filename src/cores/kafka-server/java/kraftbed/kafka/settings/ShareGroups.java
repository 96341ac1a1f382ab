package kraftbed.kafka.settings;

import java.util.Map;
import java.util.TreeMap;
import kraftbed.kafka.common.release.Release;
import kraftbed.kit.Node;

/** The settings with which this release offers share groups: as early access in 4.0, and as a preview in 4.1. */
public final class ShareGroups {
    static final String FEATURE = "share.version";

    private ShareGroups() { }

    public static boolean areOn(Node node) {
        return arePreviewed(node)
            || node.isOn("share_groups") && Release.isAtLeast(4, 2) && FeatureLevels.of(node).atStart(FEATURE) > 0;
    }

    /** Kafka does not support share groups before 4.2 in production, so upgrades and applications run without them. */
    static boolean arePreviewed(Node node) {
        return node.isOn("share_groups") && Release.isAtLeast(4, 0) && !Release.isAtLeast(4, 2)
            && Configuration.sharesMemory(node) && !Configuration.servesApplications(node);
    }

    /** The early access has no isolation level, and a consumer's first calls decide its mode of acknowledgement. */
    public static boolean areEarlyAccess() {
        return !Release.isAtLeast(4, 1);
    }

    public static Map<String, String> ofGroup() {
        Map<String, String> all = new TreeMap<>(Map.of("share.auto.offset.reset", "earliest"));
        if (!areEarlyAccess()) {
            all.put("share.isolation.level", "read_committed");
        }
        return all;
    }

    static void addToServer(Settings all, Node node) {
        all.require("group.share.delivery.count.limit", 10);
        if (arePreviewed(node) && areEarlyAccess()) {
            all.require("unstable.api.versions.enable", true);
            all.require("group.coordinator.rebalance.protocols", "classic,consumer,share");
        }
    }
}
