package probe;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;

/** Ordinary Java. Each public method of these classes must answer in each start of a node as in a plain JVM. */
public final class Ordinary {
    private static final List<Class<?>> CASES = List.of(StaticCases.class, DefaultCases.class,
        ThreadCases.class, FileCases.class, SocketCases.class, LoaderCases.class);

    private Ordinary() { }

    public static void main(String[] arguments) throws Exception {
        run();
        System.exit(0);
    }

    static void run() throws ReflectiveOperationException {
        for (Class<?> type : CASES) {
            Method[] methods = type.getDeclaredMethods();
            Arrays.sort(methods, Comparator.comparing(Method::getName));
            for (Method each : methods) {
                if (Modifier.isPublic(each.getModifiers())) {
                    System.out.println("probe: " + each.getName() + " = " + each.invoke(null));
                }
            }
        }
    }

    /** The result, or the class and the text of the exception. */
    static String outcome(Callable<?> call) {
        try {
            return String.valueOf(call.call());
        } catch (Exception | LinkageError e) {
            return e.getClass().getSimpleName() + ": " + e.getMessage();
        }
    }

    /** For initializers, which cannot declare exceptions. */
    static <T> T must(Callable<T> call) {
        try {
            return call.call();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
