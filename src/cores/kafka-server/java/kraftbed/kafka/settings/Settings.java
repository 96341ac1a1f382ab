package kraftbed.kafka.settings;

import java.util.Map;
import java.util.TreeMap;

/** The settings that the adapter gives to a part of Kafka. A draw may replace the usual ones. */
public record Settings(Map<String, String> usual, Map<String, String> required) {
    public Settings() {
        this(new TreeMap<>(), new TreeMap<>());
    }

    public Settings prefer(String name, Object value) {
        usual.put(name, value.toString());
        return this;
    }

    public Settings require(String name, Object value) {
        required.put(name, value.toString());
        return this;
    }
}
