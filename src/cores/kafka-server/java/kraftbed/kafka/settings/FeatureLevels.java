package kraftbed.kafka.settings;

import static kraftbed.kafka.common.release.Internals.call;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kraftbed.kit.Node;
import org.apache.kafka.server.common.FeatureVersion;
import org.apache.kafka.server.common.KRaftVersion;
import org.apache.kafka.server.common.MetadataVersion;

/** The levels of Kafka's features with which a cluster is formatted, drawn from those that the release declares. */
public final class FeatureLevels {
    public static final String ELIGIBLE_REPLICAS = "eligible.leader.replicas.version";
    private static final int VARIED_ONE_IN = 8;

    private final MetadataVersion release;
    private final Map<String, Short> levels = new TreeMap<>();

    private FeatureLevels(Node node) {
        Draws draws = Draws.ofCluster(node);
        // Before this version, a quorum cannot be dynamic.
        var releases = List.copyOf(EnumSet.range(MetadataVersion.IBP_3_9_IV0, MetadataVersion.LATEST_PRODUCTION));
        release = draws.oneIn(VARIED_ONE_IN, MetadataVersion.FEATURE_NAME)
            ? draws.among(releases, MetadataVersion.FEATURE_NAME) : MetadataVersion.LATEST_PRODUCTION;
        for (Object feature : declared()) {
            String name = (String) call(feature, "featureName");
            List<Short> ready = Arrays.stream((FeatureVersion[]) call(feature, "featureVersions"))
                .filter(it -> it.featureLevel() <= (short) call(feature, "latestProduction")
                    && it.dependencies().getOrDefault(MetadataVersion.FEATURE_NAME, (short) 0)
                    <= release.featureLevel())
                .map(FeatureVersion::featureLevel).toList();
            levels.put(name, draws.oneIn(VARIED_ONE_IN, name) ? draws.among(ready, name)
                : (Short) call(feature, "defaultLevel", release));
        }
        // The flag dynamic_quorum decides on this feature.
        levels.remove(KRaftVersion.FEATURE_NAME);
        if (node.isOn("without_eligible_replicas")) {
            levels.replace(ELIGIBLE_REPLICAS, (short) 0);
        }
        if (ShareGroups.arePreviewed(node)) {
            levels.replace(ShareGroups.FEATURE, (short) 1);
        }
    }

    public static FeatureLevels of(Node node) {
        return node.shared(FeatureLevels.class, () -> new FeatureLevels(node));
    }

    /** An operator may raise the level later. */
    public int atStart(String feature) {
        return levels.getOrDefault(feature, (short) 0);
    }

    /** For {@code kafka-storage format}. */
    public List<String> arguments() {
        List<String> all = new ArrayList<>(List.of("--release-version", release.version()));
        levels.forEach((name, level) -> all.addAll(List.of("--feature", name + "=" + level)));
        return all;
    }

    /** Before 4.0, only the quorum has a feature. */
    private static List<?> declared() {
        try {
            return (List<?>) Class.forName("org.apache.kafka.server.common.Feature").getField("PRODUCTION_FEATURES")
                .get(null);
        } catch (ReflectiveOperationException e) {
            return List.of();
        }
    }
}
