package kraftbed.kafka.settings;

import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import kraftbed.kit.Node;
import org.apache.kafka.common.config.ConfigException;

/**
 * Draws settings from the {@link Catalog}. Each draw depends only on the run's {@code settings_seed} and on a name, so
 * all machines agree on it, also with different releases. With the seed 0, nothing is drawn.
 */
public final class Draws {
    private static final int VARIED_ONE_IN = 8;
    private static final int WEAK_ONE_IN = 8;

    private static Catalog catalog;

    private final Node node;
    private final String owner;

    /** The owner is the client or topic that gets settings of its own. */
    public Draws(Node node, String owner) {
        this.node = node;
        this.owner = owner;
    }

    /** Call it in each process, because each has its own statics. */
    public static void install(Catalog ofAllRuns) {
        catalog = ofAllRuns;
    }

    public static Draws ofCluster(Node node) {
        return new Draws(node, "the cluster");
    }

    /** Whether this setting gets a value that weakens a promise. In most runs, none does. */
    public boolean weakensPromises(String setting) {
        return ofCluster(node).oneIn(WEAK_ONE_IN, "weak promises") && oneIn(2, setting);
    }

    public boolean oneIn(int odds, String name) {
        return node.number("settings_seed") != 0 && random(name).nextInt(odds) == 0;
    }

    public <T> T among(List<T> values, String name) {
        return values.get(random("value of " + name).nextInt(values.size()));
    }

    /**
     * Creates a part of Kafka. Drawn settings replace the usual ones, but not the required ones. If Kafka refuses a
     * combination, the drawn settings that its error names are dropped, or else any.
     */
    public <T> T create(Part part, Settings settings, Function<Map<String, Object>, T> constructor) {
        TreeMap<String, String> drawn = draw(part);
        drawn.keySet().removeAll(settings.required().keySet());
        Map<String, String> limits = Limit.of(part);
        while (true) {
            Map<String, Object> all = new TreeMap<>(settings.usual());
            all.putAll(drawn);
            all.putAll(settings.required());
            all.putAll(limits);
            try {
                T created = constructor.apply(all);
                catalog.of(part).stream().map(Catalog.Choice::name).filter(all::containsKey)
                    .forEach(part.checklist()::use);
                node.log("INFO", () -> "the drawn settings of " + owner + " are " + drawn
                    + (limits.isEmpty() ? "" : ", and its small limits " + limits));
                return created;
            } catch (ConfigException | IllegalArgumentException e) {
                if (!drawn.keySet().removeIf(e.toString()::contains) && drawn.pollFirstEntry() == null) {
                    throw e;
                }
            }
        }
    }

    public TreeMap<String, String> draw(Part part) {
        TreeMap<String, String> drawn = new TreeMap<>();
        for (Catalog.Choice choice : catalog.of(part)) {
            boolean isTime = choice.kind() != Catalog.Kind.OTHER || choice.name().contains("flush");
            boolean isShortened = choice.kind() == Catalog.Kind.HOUSEKEEPING_TIMER && node.isOn("short_timers");
            if (!choice.values().isEmpty() && !(isTime && Times.areDefault(node))
                && (isShortened || oneIn(VARIED_ONE_IN, choice.name()))) {
                drawn.put(choice.name(), among(choice.values(), choice.name()));
            }
        }
        drawn.keySet().removeAll(Limit.of(part).keySet());
        if (Limit.TOPIC_BATCH.drawn().isPresent() && part != Part.PRODUCER) {
            // A broker would apply the limit to a batch that the judge does not see.
            drawn.remove("compression.type");
        }
        if (drawn.containsKey("replica.fetch.min.bytes")) {
            // A follower that waits for more than it can get copies one batch in each wait, and falls behind.
            drawn.keySet().removeAll(List.of("replica.fetch.max.bytes", "replica.fetch.response.max.bytes"));
        }
        return drawn;
    }

    private SplittableRandom random(String name) {
        return new SplittableRandom((node.number("settings_seed") << 32) + (owner + name).hashCode());
    }
}
