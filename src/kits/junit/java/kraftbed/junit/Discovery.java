package kraftbed.junit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import kraftbed.jvm.threads.LoneProcess;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;

/** Lists classes and their test methods. JUnit may run code of the tests for that, so the search is simulated, too. */
final class Discovery implements LoneProcess.Driver {
    private static final long MILLIS_MAX = 600_000;

    private final List<Map<String, Object>> methods = new ArrayList<>();
    private final Map<String, String> unreadable = new TreeMap<>();
    private String error;

    private Discovery() { }

    /** The named classes in these jars and folders. */
    static List<String> classesIn(List<String> roots) {
        return roots.stream().flatMap(root -> filesIn(Path.of(root)).stream())
            .filter(file -> file.endsWith(".class") && !file.matches(".*(-|\\$[0-9$.]).*"))
            .map(file -> file.replaceFirst("\\.class$", "").replace('/', '.')).sorted().distinct().toList();
    }

    static Map<String, Object> methodsOf(List<String> classes, List<String> tags) {
        Discovery found = new Discovery();
        LoneProcess process = new LoneProcess(0, found);
        LoneProcess.Ending ending = process.run(ProjectFiles::mount, MILLIS_MAX, () -> {
            try {
                found.search(classes, tags);
            } catch (RuntimeException | Error e) {
                found.error = e.toString();
            }
        });
        Map<String, Object> answer = new TreeMap<>(Map.of("methods", found.methods, "unreadable", found.unreadable));
        answer.put("error", ending.reason() == LoneProcess.Reason.FINISHED ? found.error : ending.text());
        return answer;
    }

    @Override
    public LoneProcess.Delayer delayerOf(Thread thread, long id) {
        return (_, _) -> 0;
    }

    @Override
    public void print(byte[] bytes, int from, int length) { }

    private static List<String> filesIn(Path root) {
        try (ZipFile jar = Files.isDirectory(root) ? null : new ZipFile(root.toFile());
            Stream<String> files = jar != null ? jar.stream().map(ZipEntry::getName)
                : Files.walk(root).map(file -> root.relativize(file).toString())) {
            return files.toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void search(List<String> classes, List<String> tags) {
        Launcher launcher = TestRun.launcher();
        for (String name : classes) {
            LauncherDiscoveryRequestBuilder request = LauncherDiscoveryRequestBuilder.request();
            if (!tags.isEmpty()) {
                request.filters(TagFilter.includeTags(tags));
            }
            try {
                // JUnit would bury the name of a missing class in a long report.
                Class.forName(name, false, ClassLoader.getSystemClassLoader()).getMethods();
                TestPlan plan = launcher.discover(request.selectors(DiscoverySelectors.selectClass(name)).build());
                plan.getRoots().forEach(root -> plan.getDescendants(root).forEach(this::add));
            } catch (ClassNotFoundException | RuntimeException | LinkageError e) {
                Throwable cause = Failure.causesOf(e).getLast();
                unreadable.put(name, cause instanceof ClassNotFoundException
                    ? "the class path lacks " + cause.getMessage() : cause.toString());
            }
        }
    }

    private void add(TestIdentifier test) {
        if (test.getSource().orElse(null) instanceof MethodSource method) {
            methods.add(Map.of("class", method.getClassName(), "name", method.getMethodName(), "id", test.getUniqueId(),
                "is_template", TestRun.typeOf(test).equals("test-template")));
        }
    }
}
