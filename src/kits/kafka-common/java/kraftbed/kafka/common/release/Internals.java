package kraftbed.kafka.common.release;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;

/**
 * Access to members of Kafka's classes that are private, or that only some releases have. A missing member is a
 * {@link LinkageError}, which says that the adapter does not fit this build.
 */
public final class Internals {
    private Internals() { }

    /** Follows a path of fields. Reading a volatile field in this way is no scheduling point. */
    public static Object valueOf(Object object, String... path) {
        Object value = object;
        try {
            for (String name : path) {
                value = field(value.getClass(), name).get(value);
            }
        } catch (IllegalAccessException e) {
            throw new IllegalAccessError(e.getMessage());
        }
        return value;
    }

    /** Null if this release lacks the field. */
    public static Object valueOrNull(Object object, String name) {
        try {
            return valueOf(object, name);
        } catch (NoSuchFieldError e) {
            return null;
        }
    }

    public static void set(Object object, String name, Object value) {
        try {
            field(object.getClass(), name).set(object, value);
        } catch (IllegalAccessException e) {
            throw new IllegalAccessError(e.getMessage());
        }
    }

    /**
     * The class must have only one method with this name and number of parameters. Its exception is thrown as it is.
     */
    public static Object call(Object object, String name, Object... arguments) {
        for (Class<?> type = object.getClass(); type != null; type = type.getSuperclass()) {
            for (Method method : type.getDeclaredMethods()) {
                if (method.getName().equals(name) && method.getParameterCount() == arguments.length
                    && !method.isSynthetic()) {
                    method.setAccessible(true);
                    return invoke(method, object, arguments);
                }
            }
        }
        throw new NoSuchMethodError("the adapter needs " + object.getClass().getName() + "." + name);
    }

    @SuppressWarnings("unchecked")
    public static <E extends Throwable> Object invoke(Method method, Object object, Object[] arguments) throws E {
        try {
            return method.invoke(object, arguments);
        } catch (InvocationTargetException e) {
            throw (E) e.getCause();
        } catch (IllegalAccessException e) {
            throw new IllegalAccessError(e.getMessage());
        }
    }

    private static Field field(Class<?> type, String name) {
        try {
            Field field = type.getDeclaredField(name);
            field.setAccessible(true);
            return field;
        } catch (NoSuchFieldException e) {
            if (type.getSuperclass() == Object.class) {
                throw new NoSuchFieldError("the adapter needs " + type.getName() + "." + name);
            }
            return field(type.getSuperclass(), name);
        }
    }
}
