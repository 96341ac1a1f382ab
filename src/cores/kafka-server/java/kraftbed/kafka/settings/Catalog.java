package kraftbed.kafka.settings;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;

/**
 * The values that runs draw for each setting. They follow from the type, the unit, the default and the validator that
 * Kafka declares, so the settings of a new release need no new code. All runs share one catalog, which never changes.
 */
public final class Catalog {
    /** Such a timer would not fire in a run. */
    private static final long SLOW_MS = 30_000;
    private static final String TIMERS =
        ".*(interval|period|delay|idle|age|window|segment|ttl|retention|flush|lag)\\.ms";
    /** A batch or a request must fit. */
    private static final String LIMITS = ".*(message|request|memory|second|telemetry).*";

    private final List<List<Choice>> byPart = new ArrayList<>();

    enum Kind { HOUSEKEEPING_TIMER, OTHER_TIME, OTHER }

    record Choice(String name, Kind kind, List<String> values) { }

    /** Also declares all settings on their checklists. */
    public Catalog() {
        for (Part part : Part.values()) {
            Map<String, ConfigDef.ConfigKey> keys = new TreeMap<>(part.definition().configKeys());
            part.checklist().declare(keys.keySet());
            byPart.add(keys.values().stream().map(Catalog::choiceOf).toList());
        }
    }

    /** All settings of this part. A setting that is left alone has no values. */
    List<Choice> of(Part part) {
        return byPart.get(part.ordinal());
    }

    private static Choice choiceOf(ConfigDef.ConfigKey key) {
        long usual = key.defaultValue instanceof Number number ? number.longValue() : 0;
        boolean isSlow = usual >= SLOW_MS && key.name.matches(TIMERS) || key.name.endsWith("reauth.ms");
        Kind kind = isSlow ? Kind.HOUSEKEEPING_TIMER : key.name.endsWith(".ms") ? Kind.OTHER_TIME : Kind.OTHER;
        Stream<?> values = LeftAlone.has(key.name) ? Stream.of() : switch (key.type) {
            case BOOLEAN -> Stream.of(false, true);
            case STRING -> namedValues(key);
            case DOUBLE -> usual > 1 ? Stream.of(1 << 16) : Stream.of(0.1, 0.5, 0.9);
            case SHORT, INT, LONG -> numbers(key.name, kind, usual);
            default -> Stream.of();
        };
        return new Choice(key.name, kind, values.map(String::valueOf).filter(it -> isValid(key, it)).limit(4).toList());
    }

    /** The later numbers count only where a validator refuses the earlier ones. */
    private static Stream<? extends Number> numbers(String name, Kind kind, long usual) {
        if (kind == Kind.HOUSEKEEPING_TIMER) {
            return Stream.of(2000, 3000, 4000, 5000, 10_000);
        } else if (kind == Kind.OTHER_TIME) {
            return usual <= 0 ? Stream.of(1, 10, 100) : Stream.of(usual / 4, usual / 2, 2 * usual);
        } else if (name.endsWith("segment.bytes")) {
            // A server accepts small segments for its internal topics, but then cannot create those topics.
            return name.matches("(internal.|log.)?segment.bytes") ? Stream.of(4096, 1 << 14, 1 << 20)
                : Stream.of(1 << 23);
        } else if (name.matches(".*(bytes|memory|(buffer|batch|request)\\.size).*")) {
            return name.matches(LIMITS) ? Stream.of(1 << 16) : Stream.of(64, 256, 1024, 1 << 14, 1 << 19);
        }
        return Stream.of(1, 2, 3, 4, 100, 2000);
    }

    private static Stream<String> namedValues(ConfigDef.ConfigKey key) {
        Matcher list = Pattern.compile("\\[(.*)]").matcher(String.valueOf(key.validator));
        return list.find() ? Arrays.stream(list.group(1).split(", ")).sorted() : Stream.of();
    }

    private static boolean isValid(ConfigDef.ConfigKey key, String text) {
        try {
            Object value = ConfigDef.parseType(key.name, text, key.type);
            if (key.validator != null) {
                key.validator.ensureValid(key.name, value);
            }
            return true;
        } catch (ConfigException e) {
            return false;
        }
    }
}
