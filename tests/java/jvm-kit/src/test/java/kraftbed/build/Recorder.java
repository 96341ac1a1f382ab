package kraftbed.build;

import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Takes the calls that rewritten code makes to the kit's runtime, and records them. */
public final class Recorder {
    static final List<String> EVENTS = new ArrayList<>();
    /** The statics of the running process, by the number of their class. */
    static Map<Integer, Object[]> process = new HashMap<>();
    static boolean isSimulated = true;
    private static final List<Registered> CLASSES = new ArrayList<>();

    private record Registered(Class<?> type, String kinds) { }

    private Recorder() { }

    /** The samples mark their own steps with this call. */
    public static void note(String event) {
        EVENTS.add(event);
    }

    public static void enter(Object monitor) {
        note("enter " + describe(monitor));
    }

    public static void exit(Object monitor) {
        note("exit " + describe(monitor));
    }

    public static void notifyOne(Object monitor) {
        note("notifyOne " + describe(monitor));
    }

    public static void notifyEach(Object monitor) {
        note("notifyEach " + describe(monitor));
    }

    public static void point(int place) {
        note("point");
    }

    public static void caught() {
        note("caught");
    }

    public static void beginShared(String name) {
        note("begin " + name);
    }

    public static void endShared() {
        note("end");
    }

    public static boolean isOn() {
        return isSimulated;
    }

    public static int register(Class<?> type, String kinds, int constants, String interfaces) {
        CLASSES.add(new Registered(type, kinds));
        return CLASSES.size() - 1;
    }

    /** The statics of a class, which a process initializes at their first use. */
    public static Object[] of(int number) throws ReflectiveOperationException {
        if (!process.containsKey(number)) {
            Registered own = CLASSES.get(number);
            process.put(number, own.kinds.chars().mapToObj(kind -> "L[V".indexOf(kind) >= 0 ? null
                : Array.newInstance(primitive((char) kind), 1)).toArray());
            Sample.call(own.type, "initialize" + Bytecode.ADDED);
        }
        return process.get(number);
    }

    private static Class<?> primitive(char kind) {
        return Map.of('I', int.class, 'J', long.class, 'D', double.class).get(kind);
    }

    private static String describe(Object monitor) {
        return monitor + (Thread.holdsLock(monitor) ? " in its real monitor" : "");
    }
}
