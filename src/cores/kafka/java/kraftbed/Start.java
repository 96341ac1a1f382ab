package kraftbed;

import kraftbed.protocol.Message;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The configuration and the files with which a node's process starts. */
final class Start {
    final int node;
    final long now;
    final long seed;
    final List<Integer> voters;
    final List<Integer> observers;
    final Map<String, byte[]> files = new HashMap<>();
    /** The files, and whether the names, are not durable. A real process cannot know that; it is for cures. */
    final Collection<String> unsyncedFiles;
    final boolean hasUnsyncedNames;
    final String cluster;
    final String directory;
    /** The hosts of all nodes by id, and of the bootstrap servers. Both are empty if addresses never vary. */
    final List<String> hosts;
    final List<String> bootstrapHosts;
    final String advertisedHost;
    private final Message settings;
    private final Map<String, Object> drawn = new TreeMap<>();

    Start(Message start) {
        node = (int) start.number("node");
        now = start.number("now");
        seed = start.number("seed");
        voters = start.nodes("voters");
        observers = start.nodes("observers");
        Message contents = start.message("files");
        contents.fields().keySet().forEach(name -> files.put(name, contents.bytes(name)));
        // Without the feature unsynced_files, anything may be unsynced.
        unsyncedFiles = start.has("unsynced") ? start.texts("unsynced") : files.keySet();
        hasUnsyncedNames = !start.has("unsynced_names") || start.isOn("unsynced_names");
        cluster = Objects.requireNonNullElse(start.text("cluster_id"), "kraftbed");
        directory = start.text("directory_id");
        hosts = start.texts("hosts");
        bootstrapHosts = start.texts("bootstrap_hosts");
        advertisedHost = start.text("advertised_host");
        settings = start.message("settings");
    }

    Stream<Integer> nodes() {
        return Stream.concat(voters.stream(), observers.stream());
    }

    boolean has(String setting) {
        return settings.has(setting);
    }

    /** A user may give any setting as a flag or as a number. A flag counts as 1. */
    long number(String setting, long otherwise) {
        return !has(setting) ? otherwise : settings.isOn(setting) ? 1 : settings.number(setting);
    }

    long numberOrDrawn(String setting, long value) {
        if (!has(setting))
            noteDrawn(setting, value);
        return number(setting, value);
    }

    void noteDrawn(String setting, Object value) {
        drawn.put(setting, value);
    }

    /** {@code run --verbose} prints this line. */
    void logDrawn(Outputs outputs) {
        if (isOn("log") && !drawn.isEmpty())
            outputs.log("INFO", "the drawn settings of n" + node + " are " + drawn);
    }

    boolean isOn(String setting) {
        return number(setting, 0) != 0;
    }

    boolean mayChangeVoters() {
        return isOn("voters");
    }

    /** The time until which the run has random partitions or pauses, or 0. Only such runs draw the rarer situations. */
    long randomFaultsMs() {
        return number("random_faults_ms", 0);
    }
}
