package kraftbed.junit;

import java.util.List;
import java.util.Locale;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import org.junit.platform.engine.ConfigurationParameters;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** The JUnit Platform as kraftbed configures it, and the project's settings that this overrides. */
final class Platform {
    static final String JUPITER = "junit-jupiter";
    static final String VINTAGE = "junit-vintage";
    static final String TESTNG = "testng";

    private static final List<String> PARALLEL = List.of("junit.jupiter.execution.parallel.enabled",
        "junit.vintage.execution.parallel.enabled", "cucumber.execution.parallel.enabled", "testng.parallel");

    private Platform() { }

    static Launcher launcher() {
        return LauncherFactory.create(
            LauncherConfig.builder().enableTestExecutionListenerAutoRegistration(false).build());
    }

    static LauncherDiscoveryRequestBuilder request() {
        LauncherDiscoveryRequestBuilder request = LauncherDiscoveryRequestBuilder.request();
        PARALLEL.forEach(key -> request.configurationParameter(key, key.endsWith("enabled") ? "false" : "none"));
        return request;
    }

    /** From {@code junit-platform.properties} and the system properties. */
    static ConfigurationParameters settings() {
        return LauncherDiscoveryRequestBuilder.request().build().getConfigurationParameters();
    }

    /** In a suite, the engine that runs the test. */
    static String engineOf(UniqueId id) {
        return id.getSegments().stream().filter(it -> it.getType().equals("engine")).toList().getLast().getValue();
    }

    static List<String> unfollowed() {
        ConfigurationParameters settings = settings();
        Stream<String> parallel = PARALLEL.stream()
            .filter(key -> !settings.get(key).orElse("").strip().toLowerCase(Locale.ROOT).matches("|false|none"))
            .map(key -> key + " asks for parallel execution, but kraftbed runs one test at a time, and so finds no race"
                + " between two tests");
        Stream<String> order = settings.get(Order.OF_CLASSES).stream()
            .map(_ -> Order.OF_CLASSES + " orders only nested classes, because kraftbed runs each class alone");
        Stream<String> listeners = ServiceLoader.load(TestExecutionListener.class).stream()
            .map(it -> it.type().getName()).filter(name -> !name.startsWith("org.junit."))
            .map(name -> "kraftbed does not call the TestExecutionListener " + name);
        return Stream.of(parallel, order, listeners).flatMap(it -> it).toList();
    }
}
