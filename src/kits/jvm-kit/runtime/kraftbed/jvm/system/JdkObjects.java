package kraftbed.jvm.system;

import java.lang.reflect.Constructor;
import java.util.List;
import kraftbed.jvm.threads.Unsupported;

/** Creates the objects with which the JDK's native code answers, such as a {@code NetworkInterface}. */
public final class JdkObjects {
    private JdkObjects() { }

    /** Calls a private constructor. If that fails, the run is undecided. */
    public static Object construct(Class<?> type, List<Class<?>> parameters, Object... arguments) {
        try {
            Constructor<?> constructor = type.getDeclaredConstructor(parameters.toArray(new Class<?>[0]));
            constructor.setAccessible(true);
            return constructor.newInstance(arguments);
        } catch (ReflectiveOperationException e) {
            throw Unsupported.call(type.getName() + " of this JDK: " + e);
        }
    }
}
