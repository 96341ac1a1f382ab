package kraftbed.kafka.settings;

import java.util.Map;
import kraftbed.kafka.common.release.Release;
import kraftbed.kit.Node;

/** The settings with which this release offers share groups. */
public final class ShareGroups {
    private ShareGroups() { }

    public static boolean areOn(Node node) {
        return node.isOn("share_groups") && Release.isAtLeast(4, 2)
            && FeatureLevels.of(node).atStart("share.version") > 0;
    }

    public static Map<String, String> ofGroup() {
        return Map.of("share.auto.offset.reset", "earliest", "share.isolation.level", "read_committed");
    }

    static void addToServer(Settings all, Node node) {
        all.require("group.share.delivery.count.limit", 10);
    }
}
