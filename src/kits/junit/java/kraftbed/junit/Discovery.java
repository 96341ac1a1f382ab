package kraftbed.junit;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import kraftbed.jvm.threads.LoneProcess;
import kraftbed.protocol.Message;
import org.junit.platform.engine.ConfigurationParameters;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.Launcher;

/** Lists classes and their tests. An engine may run code of the tests for that, so the search is simulated, too. */
final class Discovery implements LoneProcess.Driver {
    private static final long MILLIS_MAX = 600_000;
    private static final Pattern MARK_OF_TEST =
        Pattern.compile("Lorg/(junit|testng)/[\\w/]*(Test|TestFactory|TestTemplate|RunWith|Suite);");

    private final List<String> names;
    private final List<String> tags;
    /** The last one is being searched. The fields are those of {@code Searched} in {@code src/junit/leaves.rs}. */
    private final List<Map<String, Object>> classes = new ArrayList<>();
    private final List<String> unfollowed = new ArrayList<>();
    private final Map<String, Object> answer = new TreeMap<>(Map.of("classes", classes, "unfollowed", unfollowed));
    private Map<String, String> issues;

    private Discovery(Message request) {
        names = request.texts("classes");
        tags = request.texts("tags");
    }

    /** Null outside a search. */
    static Discovery current() {
        return LoneProcess.current() instanceof LoneProcess lone && lone.driver() instanceof Discovery it ? it : null;
    }

    /** The named classes in these jars and folders. */
    static List<String> classesIn(List<String> roots) {
        return roots.stream().flatMap(root -> filesIn(Path.of(root)).stream())
            .filter(file -> file.endsWith(".class") && !file.matches(".*(-|\\$[0-9$.]).*"))
            .map(file -> file.replaceFirst("\\.class$", "").replace('/', '.')).sorted().distinct().toList();
    }

    /** The texts that a {@code %regex[...]} matches, as a {@code Result} of Rust. */
    static Map<String, Object> matching(String regex, List<String> texts) {
        try {
            return Map.of("Ok", texts.stream().filter(Pattern.compile(regex).asMatchPredicate()).toList());
        } catch (PatternSyntaxException e) {
            return Map.of("Err", e.getDescription());
        }
    }

    /** If the code of one class ends the simulated process, a new process goes on with the next class. */
    static Map<String, Object> testsOf(Message request) {
        Discovery found = new Discovery(request);
        while (found.classes.size() < found.names.size() && !found.answer.containsKey("error")) {
            int before = found.classes.size();
            LoneProcess.Ending ending = new LoneProcess(0, found).run(ProjectFiles::mount, MILLIS_MAX, found::search);
            if (ending.reason() != LoneProcess.Reason.FINISHED) {
                (found.classes.size() > before ? found.classes.getLast() : found.answer)
                    .put("error", ending.text().isEmpty() ? "the search for tests stays blocked" : ending.text());
            }
        }
        return found.answer;
    }

    /** An engine says why it ignores a method or a class. */
    void onIssue(Object source, String message) {
        if (source instanceof MethodSource method) {
            issues.put(method.getClassName() + "#" + method.getMethodName(), message);
        } else if (source instanceof ClassSource type) {
            issues.put(type.getClassName() + "#*", message);
        }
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

    private void search() {
        try {
            Tags.check(tags);
            unfollowed.addAll(Platform.unfollowed());
            Launcher launcher = Platform.launcher();
            ConfigurationParameters settings = Platform.settings();
            for (String name : names.subList(classes.size(), names.size())) {
                search(name, launcher, settings);
            }
        } catch (IOException | RuntimeException | Error e) {
            answer.put("error", e instanceof IllegalArgumentException ? e.getMessage() : Failure.textOf(e));
        }
    }

    private void search(String name, Launcher launcher, ConfigurationParameters settings) throws IOException {
        issues = new TreeMap<>();
        Map<String, Object> found = new TreeMap<>(Map.of("name", name, "issues", issues));
        classes.add(found);
        Class<?> type = null;
        try {
            type = load(name);
            // The tests of an inner class are found from its enclosing class.
            if (!type.isMemberClass() || Modifier.isStatic(type.getModifiers())) {
                Leaves leaves = new Leaves(type, tags, settings);
                launcher.discover(
                    Platform.request().selectors(DiscoverySelectors.selectClass(type)).filters(leaves).build());
                found.put("leaves", leaves.all);
                unfollowed.addAll(TestNg.unfollowed(type));
            }
        } catch (ClassNotFoundException | RuntimeException | Error e) {
            Throwable cause = Failure.causesOf(e).getLast();
            found.put("error", cause instanceof ClassNotFoundException
                ? "the class path lacks " + cause.getMessage() : cause.toString());
            found.put("may_be_helper", (type == null || cause instanceof ClassNotFoundException) && !marksTests(name));
        }
    }

    /** JUnit would bury the name of a missing class in a long report, and before 5.6 in its log. */
    private static Class<?> load(String name) throws ClassNotFoundException {
        Class<?> type = Class.forName(name, false, ClassLoader.getSystemClassLoader());
        type.getMethods();
        type.getDeclaredMethods();
        return type;
    }

    private static boolean marksTests(String name) throws IOException {
        try (InputStream file = ClassLoader.getSystemResourceAsStream(name.replace('.', '/') + ".class")) {
            return file != null
                && MARK_OF_TEST.matcher(new String(file.readAllBytes(), StandardCharsets.ISO_8859_1)).find();
        }
    }
}
