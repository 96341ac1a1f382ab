package kraftbed.application;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import kraftbed.kafka.common.findings.Finding;
import kraftbed.kafka.common.story.Requests;
import kraftbed.kit.Core;
import kraftbed.kit.Node;
import kraftbed.kit.Workload;
import kraftbed.natives.NativeLibraries;
import org.apache.kafka.common.utils.AppInfoParser;

/** The core of one {@link KraftbedTest}: its nodes are the {@link Instance}s, and its client is the {@link Driver}. */
public final class Adapter {
    /** The kit gives each process the values that {@code main} has put into this class. */
    static final Map<String, byte[]> PROJECT_FILES = new HashMap<>();

    private Adapter() { }

    public static void main(String[] arguments) throws Exception {
        NativeLibraries.load();
        Testbed bed = describe();
        for (Application application : bed.applications) {
            for (String path : application.projectFiles) {
                PROJECT_FILES.put(path, Files.readAllBytes(Path.of("/proc/self/cwd").resolve(path)));
            }
        }
        long timeout = FinalCheck.longestTime(bed).toMillis();
        Core core = new Core("application", "with kafka-clients " + AppInfoParser.getVersion()).fault("wipe")
            .number("workload_timeout_ms", timeout, timeout).number(AimedFaults.SETTING, 0, 5);
        Finding.declare(core);
        core.workload(new Workload<>(Driver::new).setUp(Driver::setUp).operation("write_input", 1, Driver::writeInput)
            .check(Driver::check)).describe(Requests::new).serve(Instance.class, Instance::new);
    }

    /** Calls the test's method. Each process needs its own lambdas and serializers. */
    static Testbed describe() throws ReflectiveOperationException {
        String test = System.getProperty("kraftbed.test");
        Class<?> type = Class.forName(test.substring(0, test.lastIndexOf('.')));
        Method method = Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
            .flatMap(owner -> Stream.of(owner.getDeclaredMethods()))
            .filter(it -> test.endsWith("." + it.getName()) && it.isAnnotationPresent(KraftbedTest.class))
            .findFirst().orElseThrow(() -> new NoSuchMethodException(test));
        // A smaller scenario may have fewer brokers than the test.
        int brokers = Node.current() == null ? 1 : Node.current().voters().size();
        Testbed bed = new Testbed(brokers, SimulatedDatabase::new);
        method.setAccessible(true);
        method.invoke(create(type), bed);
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
