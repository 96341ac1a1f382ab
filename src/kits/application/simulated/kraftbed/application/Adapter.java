package kraftbed.application;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import kraftbed.jvm.threads.Sim;
import kraftbed.kafka.common.findings.Finding;
import kraftbed.kafka.common.story.Requests;
import kraftbed.kit.Core;
import kraftbed.kit.Node;
import kraftbed.kit.Workload;
import kraftbed.natives.NativeLibraries;
import org.apache.kafka.common.utils.AppInfoParser;

/** The core of one class of tests: its nodes are {@link ProgramProcess}es, and its client is the {@link Driver}. */
public final class Adapter {
    /** Older jars and kept files name one method, behind its class and a dot. Null for newer ones. */
    private static final String ONLY_TEST = System.getProperty("kraftbed.test");
    private static final String CLASS =
        ONLY_TEST == null ? System.getProperty("kraftbed.class") : ONLY_TEST.substring(0, ONLY_TEST.lastIndexOf('.'));

    /** The real process that runs PostgreSQL; null in a core without that server. */
    private static Process postgresController;

    private Adapter() { }

    public static void main(String[] arguments) throws Exception {
        NativeLibraries.load();
        long timeout = tests().mapToLong(Adapter::timeoutOf).max().orElseThrow(() -> new NoSuchMethodException(CLASS));
        String version = "with kafka-clients " + AppInfoParser.getVersion() + preparePostgres();
        Core core = new Core("application", version).fault("wipe")
            .number("workload_timeout_ms", timeout, timeout);
        Fault.declare(core);
        Finding.declare(core);
        core.workload(new Workload<>(Driver::new).setUp(Driver::setUp).operation("write_input", 1, Driver::writeInput)
            .check(Driver::check)).describe(Requests::new).serve(ProgramProcess.class, ProgramProcess::start);
    }

    static Process postgresController() {
        return postgresController;
    }

    /** Returns the words for the version of the core. Only a core with PostgreSQL has the class that starts it. */
    private static String preparePostgres() throws IOException, ReflectiveOperationException {
        if (System.getProperty("kraftbed.postgres") instanceof String file) {
            Path installation = Path.of("/proc/self/cwd").resolve(file).toRealPath();
            postgresController = (Process) Class.forName("kraftbed.application.PostgresLink")
                .getDeclaredMethod("startController", Path.class).invoke(null, installation);
            return " and " + Files.readAllLines(installation).getFirst();
        }
        return "";
    }

    /** Calls the test's method. Each process needs its own lambdas and serializers. */
    static Testbed describe() throws ReflectiveOperationException {
        long hash = Node.current().number("method_hash");
        List<Method> found =
            tests().filter(it -> ONLY_TEST != null || Integer.toUnsignedLong(it.getName().hashCode()) == hash).toList();
        List<String> names = found.stream().map(Method::getName).distinct().toList();
        if (names.size() != 1) {
            throw new NoSuchMethodException(
                CLASS + " has the tests " + names + " for the scenario's method_hash; expected one test");
        }
        return describe(found.getFirst());
    }

    /** Reads a real file. A test may have written the file since this JVM has started. */
    static byte[] readProjectFile(String path) {
        String real = Path.of("/proc/self/cwd").resolve(path).toString();
        return Sim.unhooked(() -> {
            try (FileInputStream file = new FileInputStream(real)) {
                return file.readAllBytes();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    /** The milliseconds that the final check of a test may take. */
    private static long timeoutOf(Method test) {
        try {
            return FinalCheck.longestTime(describe(test)).toMillis();
        } catch (ReflectiveOperationException | IllegalArgumentException e) {
            // A broken test must not stop the other tests. The test fails by itself when its turn comes.
            return 0;
        }
    }

    private static Stream<Method> tests() throws ClassNotFoundException {
        return Stream.<Class<?>>iterate(Class.forName(CLASS), Objects::nonNull, Class::getSuperclass)
            .flatMap(owner -> Stream.of(owner.getDeclaredMethods()))
            .filter(it -> it.isAnnotationPresent(KraftbedTest.class))
            .filter(it -> ONLY_TEST == null || ONLY_TEST.endsWith("." + it.getName()));
    }

    private static Testbed describe(Method method) throws ReflectiveOperationException {
        // A smaller scenario may have fewer brokers than the test.
        int brokers = Node.current() == null ? 1 : Node.current().voters().size();
        Testbed bed = new Testbed(brokers, SimulatedDatabase::new);
        method.setAccessible(true);
        method.invoke(create(Class.forName(CLASS)), bed);
        if (Node.current() != null) {
            Testbed.isDescribed = true;
            Hosts.connect(bed);
            HttpHandlers.shareRequests(bed);
        }
        return bed;
    }

    private static Object create(Class<?> type) throws ReflectiveOperationException {
        boolean isInner = type.isMemberClass() && !Modifier.isStatic(type.getModifiers());
        var constructor = isInner ? type.getDeclaredConstructor(type.getEnclosingClass())
            : type.getDeclaredConstructor();
        constructor.setAccessible(true);
        return isInner ? constructor.newInstance(create(type.getEnclosingClass())) : constructor.newInstance();
    }
}
