package kraftbed.application;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;

/** A program under test. Each instance is a process on a machine of its own, and is restarted when it exits. */
public final class Application {
    final String name;
    /** Its name in the scenario. */
    final String role;
    final Testbed.Code main;
    final Map<String, IntFunction<String>> environment = new TreeMap<>();
    final Map<String, String> properties = new TreeMap<>();
    final Map<String, String> files = new TreeMap<>();
    final List<String> projectFiles = new ArrayList<>();
    final Set<String> keptSettings = new HashSet<>();
    int instances = 2;
    boolean hasDurableDisk;
    /** Null for a class on the tests' class path. */
    ExecutableJar jar;

    Application(String name, String role, Testbed.Code main) {
        this.name = name;
        this.role = role;
        this.main = main;
    }

    /** The most instances that run at once; 2 unless given. */
    public Application instances(int count) {
        Testbed.require(count >= 1, count + " instances of " + name, "at least 1");
        instances = count;
        return this;
    }

    /** No instance loses its disk, as with a persistent volume. */
    public Application durableDisk() {
        hasDurableDisk = true;
        return this;
    }

    /** The host name of the instance with this number, from 0. An instance may listen at any port. */
    public String host(int instance) {
        Testbed.require(instance >= 0 && instance < instances, "the instance " + instance + " of " + name,
            "0 to " + (instances - 1));
        return hostOf(role + "-" + instance);
    }

    /** An environment variable. An instance has no others, except {@code HOME} and its own {@code HOSTNAME}. */
    public Application env(String variable, String value) {
        return env(variable, instance -> value);
    }

    /** An environment variable that depends on the number of the instance, from 0. */
    public Application env(String variable, IntFunction<String> valueOfInstance) {
        environment.put(variable, valueOfInstance);
        return this;
    }

    /** A system property. */
    public Application property(String key, String value) {
        properties.put(key, value);
        return this;
    }

    /** A file on the disk of each instance, whose current folder is {@code /}. */
    public Application file(String path, String text) {
        files.put(path, text);
        return this;
    }

    /** Copies a file of your project to the same relative path on the disk of each instance. */
    public Application file(String path) {
        projectFiles.add(path);
        return this;
    }

    /**
     * Leaves these settings of Kafka's clients, such as {@code transaction.timeout.ms}, as the application has them.
     */
    public Application keepSettings(String... names) {
        keptSettings.addAll(List.of(names));
        return this;
    }

    static String hostOf(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9.]", "-");
    }
}
