package kraftbed.jvm.classes;

import java.lang.invoke.AddedMethods;
import java.lang.invoke.CallSite;
import java.lang.invoke.ConstantCallSite;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import jdk.internal.misc.VM;
import kraftbed.jvm.jdk.Hook;
import kraftbed.jvm.threads.Sim;
import kraftbed.jvm.threads.Unsupported;

/** Lets reflection, method handles, {@code VarHandle} and {@code Unsafe} see a class as rewritten code sees it. */
public final class ReflectionHooks {
    private static final String CLASS = "java/lang/Class.";
    private static final String LOOKUP = "java/lang/invoke/MethodHandles$Lookup.";
    private static final String UNSAFE = "sun/misc/Unsafe.";

    /** A class, because the JVM needs reflection before it can make lambdas. */
    private static final class ByName implements Comparator<Executable> {
        @Override
        public int compare(Executable left, Executable right) {
            int order = left.getName().compareTo(right.getName());
            return order != 0 ? order : left.toString().compareTo(right.toString());
        }
    }

    private ReflectionHooks() { }

    /** The bootstrap method for an access to a field whose class the build does not know. */
    public static CallSite link(MethodHandles.Lookup caller, String name, MethodType type, MethodHandle access) {
        return new ConstantCallSite(access.asType(type));
    }

    /** Hides the added members. The JVM orders methods by addresses, which depend on earlier runs. */
    @Hook(value = {CLASS + "getDeclaredFields0", CLASS + "getDeclaredMethods0", CLASS + "getDeclaredConstructors0"},
        runs = Hook.Runs.AFTER, always = true)
    public static Member[] members(Member[] all) {
        OriginalMembers.restoreModifiers(all);
        int count = 0;
        for (Member member : all) {
            if (!member.getName().endsWith(AddedMethods.SUFFIX)) {
                all[count++] = member;
            }
        }
        if (all instanceof Executable[] methods) {
            Arrays.sort(methods, 0, count, new ByName());
        }
        return Arrays.copyOf(all, count);
    }

    @Hook(value = CLASS + "forName0", runs = Hook.Runs.AFTER, always = true)
    public static Class<?> forName(Class<?> found, String name, boolean initializes) throws ClassNotFoundException {
        if (Sim.isOn() && Definitions.ifVisible(found) == null) {
            throw new ClassNotFoundException(name);
        }
        return initializes ? initialized(found) : found;
    }

    @Hook(value = LOOKUP + "ensureInitialized", runs = Hook.Runs.AFTER, always = true)
    public static Class<?> initialized(Class<?> type) {
        if (VM.isBooted()) {
            Statics.initialize(type);
        }
        return type;
    }

    /** Only the first of these calls in the JVM asks the enum. */
    @Hook(value = {CLASS + "getEnumConstantsShared", CLASS + "enumConstantDirectory"}, runs = Hook.Runs.BEFORE)
    public static void beforeConstants(Class<?> type) {
        if (OwnClass.of(type) instanceof OwnClass own && own.constants.length > 0) {
            Statics.atOnce(own.number);
        }
    }

    /** For example {@code System.nanoTime}, as Groovy and Clojure call it. */
    @Hook(value = LOOKUP + "getDirectMethodCommon", runs = Hook.Runs.AFTER, always = true)
    public static MethodHandle ofMethod(MethodHandle real, Object lookup, byte kind, Class<?> named, Object member) {
        Member method = (Member) member;
        return Modifier.isNative(method.getModifiers())
            ? Objects.requireNonNullElse(AddedMethods.twinOf(method, AddedMethods.SUFFIX), real) : real;
    }

    /** {@code Field} rests on these handles, too. */
    @Hook(value = LOOKUP + "getDirectFieldCommon", runs = Hook.Runs.AFTER, always = true)
    public static MethodHandle ofField(MethodHandle real, Object lookup, byte kind, Class<?> named, Object member) {
        Member field = (Member) member;
        if (isOfEnum(field)) {
            return MethodHandles.filterArguments(real, 0, stateOf(real.type().parameterType(0)));
        }
        return Objects.requireNonNullElse(accessorOf(field, real.type()), real);
    }

    @Hook(value = "java/lang/invoke/VarHandles.makeFieldHandle", runs = Hook.Runs.AFTER, always = true)
    public static VarHandle ofVariable(VarHandle real, Object member) {
        Member field = (Member) member;
        if (isOfEnum(field)) {
            return MethodHandles.filterCoordinates(real, 0, stateOf(real.coordinateTypes().getFirst()));
        }
        if (!Modifier.isStatic(field.getModifiers()) || !(StaticPlace.of(field) instanceof StaticPlace place)) {
            return real;
        }
        return place.handle();
    }

    public static boolean isOwn(Object field) {
        return Modifier.isStatic(((Field) field).getModifiers()) && StaticPlace.of((Field) field) != null;
    }

    @Hook(value = UNSAFE + "staticFieldBase", when = "isOwn", from = 1, always = true)
    public static Object base(Object unsafe, Field field) {
        return StaticPlace.arrayOf(StaticPlace.of(field));
    }

    @Hook(value = UNSAFE + "staticFieldOffset", when = "isOwn", from = 1, always = true)
    public static long offset(Object unsafe, Field field) {
        return StaticPlace.of(field).offset();
    }

    @Hook(value = "jdk/internal/misc/Unsafe.objectFieldOffset", runs = Hook.Runs.BEFORE)
    public static void beforeOffset(Object unsafe, Field field) {
        if (field != null && isOfEnum(field) && !Modifier.isFinal(field.getModifiers())) {
            throw Unsupported.call("a field updater or Unsafe for the field " + field.getName() + " of the enum "
                + field.getDeclaringClass().getName());
        }
    }

    public static boolean isOutsideJdk(Object object) {
        return !object.getClass().getModule().isNamed();
    }

    /** In the class, the value would outlive its process. */
    @Hook(value = "java/lang/ClassValue.get", when = "isOutsideJdk")
    public static Object valueOf(ClassValue<?> key, Class<?> type) {
        Map<Class<?>, Object> values = JdkStatics.current().valuesOf(key);
        if (!values.containsKey(type)) {
            values.putIfAbsent(type, Carrier.compute(key, type));
        }
        return values.get(type);
    }

    @Hook(value = "java/lang/ClassValue.remove", when = "isOutsideJdk")
    public static void removeValue(ClassValue<?> key, Class<?> type) {
        JdkStatics.current().valuesOf(key).remove(type);
    }

    /** Null unless each process has its own copy of the field. */
    private static MethodHandle accessorOf(Member field, MethodType type) {
        return Modifier.isStatic(field.getModifiers())
            ? AddedMethods.find(field.getDeclaringClass(), field.getName() + AddedMethods.SUFFIX, type) : null;
    }

    private static boolean isOfEnum(Member field) {
        return !Modifier.isStatic(field.getModifiers()) && Enum.class.isAssignableFrom(field.getDeclaringClass());
    }

    private static MethodHandle stateOf(Class<?> type) {
        return AddedMethods.find(EnumState.class, "of", MethodType.methodType(Enum.class, Enum.class))
            .asType(MethodType.methodType(type, type));
    }
}
