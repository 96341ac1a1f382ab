package kraftbed.junit;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftbed.protocol.Message;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.TestIdentifier;

/** The test that a run is about. Its predecessors run too, and so do the other tests of a runner that cannot filter. */
final class Target {
    private static final Pattern INVOCATION = Pattern.compile("/\\[(test|class)-template-invocation:");
    /** The engine of JUnit 4 numbers equal ids anew after it has filtered them. */
    private static final Pattern NUMBER = Pattern.compile("(\\[test:[^]]*)%5B\\d+%5D]");

    final String className;
    private final List<String> ids;
    private final List<String> predecessors;

    Target(Message request) {
        className = request.text("class");
        ids = request.texts("ids");
        predecessors = request.texts("predecessors");
    }

    /** The number of nested templates of which this is an invocation. */
    static long depthOf(TestIdentifier node) {
        return INVOCATION.matcher(node.getUniqueId()).results().count();
    }

    LauncherDiscoveryRequest selection() {
        return Platform.request()
            .filters(EngineFilter.includeEngines(ids.stream().map(UniqueId::parse)
                .flatMap(id -> id.getEngineId().stream()).toList()))
            .selectors(Stream.concat(predecessors.stream(), ids.stream()).map(DiscoverySelectors::selectUniqueId)
                .toList())
            .build();
    }

    /** Whether the node is the test, or a part of the test. */
    boolean contains(TestIdentifier node) {
        return ids.stream().map(Target::stable).anyMatch(stable(node.getUniqueId())::startsWith);
    }

    /** Whether the node's result counts, as does that of the test's class. */
    boolean dependsOn(TestIdentifier node) {
        return contains(node) || ids.stream().anyMatch(id -> stable(id).startsWith(stable(node.getUniqueId())));
    }

    boolean isFirstInvocationOf(TestIdentifier template) {
        return ids.stream().anyMatch(id -> Stream.of("test", "class")
            .anyMatch(kind -> id.startsWith(template.getUniqueId() + "/[" + kind + "-template-invocation:#1]")));
    }

    private static String stable(String id) {
        return NUMBER.matcher(id).replaceAll("$1]");
    }
}
