package kraftbed.jvm.classes;

import java.lang.invoke.AddedMethods;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kraftbed.jvm.jdk.Mark;
import kraftbed.jvm.threads.NodeProcess;
import kraftbed.jvm.threads.StaticFields;

/** A class whose statics each process has for itself. This is the part that all processes share. */
public final class OwnClass {
    /** Null for a class loader that all processes share. */
    static final Mark<NodeProcess> CREATOR_OF_LOADER = Mark.of(ClassLoader.class);
    private static final Mark<OwnClass> OF_CLASS = Mark.of(Class.class);
    private static final BitSet TAKEN = new BitSet();
    private static volatile OwnClass[] byNumber = new OwnClass[1024];

    final Class<?> type;
    final int number;
    /** The constants of an enum by their ordinals; see {@link EnumState}. */
    final Enum<?>[] constants;
    /** Whether the class has loaded a native library in {@code main}. A process then begins with those statics. */
    boolean holdsLibrary;
    /** The first letter of the descriptor of each static field. */
    private final String kinds;
    private final List<Class<?>> earlier = new ArrayList<>(1);
    private MethodHandle initializer;

    private OwnClass(Class<?> type, int number, String kinds, int constants) {
        this.type = type;
        this.number = number;
        this.kinds = kinds;
        this.constants = new Enum<?>[constants];
    }

    /**
     * The JVM's initializer of the class calls this method, and keeps the number that it returns.
     *
     * @param interfaces the interfaces that are initialized with the class, with semicolons between their names
     */
    public static int register(Class<?> type, String kinds, int constants, String interfaces)
            throws ClassNotFoundException {
        OwnClass own;
        synchronized (TAKEN) {
            own = new OwnClass(type, TAKEN.nextClearBit(0), kinds, constants);
            TAKEN.set(own.number);
            byNumber = own.number < byNumber.length ? byNumber : Arrays.copyOf(byNumber, 2 * own.number);
            byNumber[own.number] = own;
        }
        OF_CLASS.set(type, own);
        own.earlier.add(type.getSuperclass());
        for (String name : interfaces.isEmpty() ? new String[0] : interfaces.split(";")) {
            own.earlier.add(Class.forName(name, false, type.getClassLoader()));
        }
        if (type.getClassLoader() != null
            && CREATOR_OF_LOADER.get(type.getClassLoader()) instanceof NodeProcess creator) {
            creator.afterEnd(own::forget);
        }
        return own.number;
    }

    static OwnClass of(int number) {
        return byNumber[number];
    }

    /** Null if all processes share the class. */
    static OwnClass of(Class<?> type) {
        return OF_CLASS.get(type);
    }

    /** The fields with their default values, and a place for the state of each enum constant. */
    Object[] newFields() {
        Object[] fields = new Object[kinds.length() + constants.length];
        for (int i = 0; i < kinds.length(); i++) {
            fields[i] = switch (kinds.charAt(i)) {
                case 'Z' -> new boolean[1];
                case 'B' -> new byte[1];
                case 'S' -> new short[1];
                case 'C' -> new char[1];
                case 'I' -> new int[1];
                case 'J' -> new long[1];
                case 'F' -> new float[1];
                case 'D' -> new double[1];
                default -> null;
            };
        }
        return fields;
    }

    /** {@code to} comes from {@link #newFields}, so only its primitive values have an array. */
    void copy(Object[] from, Object[] to) {
        for (int i = 0; i < to.length; i++) {
            if (to[i] == null) {
                to[i] = from[i];
            } else {
                System.arraycopy(from[i], 0, to[i], 0, 1);
            }
        }
    }

    /** The static fields that each process has, by their places in its array. */
    Map<Integer, Field> variables() {
        Map<Integer, Field> found = new TreeMap<>();
        int index = 0;
        for (Field field : type.getDeclaredFields()) {
            if (Modifier.isStatic(field.getModifiers()) && kinds.charAt(index++) != 'V') {
                found.put(index - 1, field);
            }
        }
        return found;
    }

    /** Initializes the class in the running process. */
    void runInitializer() throws Throwable {
        for (int i = 0; i < earlier.size(); i++) {
            Statics.initialize(earlier.get(i));
        }
        if (initializer == null) {
            initializer =
                AddedMethods.find(type, "initialize" + AddedMethods.SUFFIX, MethodType.methodType(void.class));
        }
        initializer.invokeExact();
    }

    /** Lets the JVM unload a class of a loader whose process has ended. */
    private void forget() {
        StaticFields.OUTSIDE.forget(number);
        synchronized (TAKEN) {
            byNumber[number] = null;
            TAKEN.clear(number);
        }
    }
}
