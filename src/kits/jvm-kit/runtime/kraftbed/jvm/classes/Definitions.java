package kraftbed.jvm.classes;

import java.lang.invoke.MethodHandles;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.ProtectionDomain;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import jdk.internal.loader.BootLoader;
import jdk.internal.loader.BuiltinClassLoader;
import kraftbed.jvm.jdk.Hook;
import kraftbed.jvm.threads.Sim;
import kraftbed.jvm.threads.Unsupported;

/**
 * The classes that a program defines while it runs. They are rewritten like those of the class path.
 *
 * <p>A class loader that all processes share can define a name only once. A later process gets the same class when it
 * defines the same bytes, and does not find the class before.
 */
public final class Definitions {
    private static final String LOOKUP = "java/lang/invoke/MethodHandles$Lookup.";
    private static final String LOADER = "java/lang/ClassLoader.";
    private static UnaryOperator<byte[]> rewrite;
    /** The bytes that the thread's hook passes back to the JDK. */
    private static ThreadLocal<byte[]> rewritten;
    private static Map<Source, Class<?>> inSharedLoaders;
    private static Set<Class<?>> ofNodes;

    private record Source(ClassLoader loader, String bytes) {
        /** Byte Buddy gives each class a random part in the names of its synthetic members. */
        Source(ClassLoader loader, byte[] bytes) {
            this(loader, Sim.quietly(() -> new String(bytes, StandardCharsets.ISO_8859_1)
                .replaceAll("(cachedValue\\$|\\$accessor\\$)\\p{Alnum}{8}", "$1")));
        }
    }

    private interface Definer<T> {
        T define(byte[] bytes) throws IllegalAccessException;
    }

    private Definitions() { }

    /** The JVM calls hooks while it boots, so this class has no initializer. */
    public static void begin(UnaryOperator<byte[]> rewriteOfClass) {
        rewritten = new ThreadLocal<>();
        inSharedLoaders = new HashMap<>();
        ofNodes = new HashSet<>();
        rewrite = rewriteOfClass;
    }

    @Hook(value = LOADER + "<init>", runs = Hook.Runs.AFTER)
    public static void onLoader(ClassLoader loader, Void unused) {
        OwnClass.CREATOR_OF_LOADER.set(loader, Sim.process().isNeutral() ? null : Sim.process());
    }

    /** Null for a class that only other processes have defined. */
    @Hook(value = LOADER + "findLoadedClass0", runs = Hook.Runs.AFTER)
    public static Class<?> ifVisible(Class<?> type) {
        return ofNodes.contains(type) && !JdkStatics.of(Sim.fiber().process).defined.contains(type) ? null : type;
    }

    /** Null unless the kit's runtime has this class. */
    public static Class<?> ofKit(String name) {
        return name != null && name.startsWith("kraftbed.jvm.") ? BootLoader.loadClassOrNull(name) : null;
    }

    public static boolean isOriginal(Object bytes) {
        return rewrite != null && bytes != rewritten.get();
    }

    /** The JVM's own loaders read the JDK, the rewritten class path and agents, and never in the process of a node. */
    public static boolean loadsOriginal(Object loader, Object name, Object bytes) {
        return (!(loader instanceof BuiltinClassLoader) || Sim.isOn() && !Sim.process().isNeutral())
            && isOriginal(bytes);
    }

    @Hook(value = LOADER + "defineClass", when = "loadsOriginal", always = true)
    public static Class<?> define(ClassLoader loader, String name, byte[] bytes, int from, int length,
            ProtectionDomain domain) throws IllegalAccessException {
        byte[] original = Arrays.copyOfRange(bytes, from, from + length);
        return defineOnce(loader, original, own -> Carrier.define(loader, name, own, domain));
    }

    @Hook(value = LOADER + "defineClass", when = "loadsOriginal", always = true)
    public static Class<?> define(ClassLoader loader, String name, ByteBuffer buffer, ProtectionDomain domain) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.duplicate().get(bytes);
        return Carrier.define(loader, name, bytes, domain);
    }

    @Hook(value = LOOKUP + "defineClass", when = "isOriginal", from = 1, always = true)
    public static Class<?> define(MethodHandles.Lookup lookup, byte[] bytes) throws IllegalAccessException {
        return defineOnce(lookup.lookupClass().getClassLoader(), bytes.clone(), lookup::defineClass);
    }

    /** The JDK generates hidden classes for lambdas and {@code switch} while it links, in the neutral process. */
    public static boolean hidesOriginal(Object bytes) {
        return !Sim.process().isNeutral() && isOriginal(bytes);
    }

    @Hook(value = LOOKUP + "defineHiddenClass", when = "hidesOriginal", from = 1)
    public static MethodHandles.Lookup defineHidden(MethodHandles.Lookup lookup, byte[] bytes, boolean initializes,
            MethodHandles.Lookup.ClassOption[] options) throws IllegalAccessException {
        MethodHandles.Lookup hidden = lookup.defineHiddenClass(rewriteOf(bytes.clone()), initializes, options);
        Statics.initialize(initializes ? hidden.lookupClass() : null);
        return hidden;
    }

    private static Class<?> defineOnce(ClassLoader loader, byte[] original, Definer<Class<?>> definer)
            throws IllegalAccessException {
        if (!Sim.isOn() || Sim.process().isNeutral() || loader == null
            || OwnClass.CREATOR_OF_LOADER.get(loader) != null) {
            return definer.define(rewriteOf(original));
        }
        Source source = new Source(loader, original);
        Class<?> type = inSharedLoaders.get(source);
        try {
            type = type == null ? definer.define(rewriteOf(original)) : type;
        } catch (LinkageError e) {
            // The JVM has subclasses for all errors except a duplicate name.
            throw e.getClass() == LinkageError.class
                ? Unsupported.call("two generated classes with one name: " + e.getMessage()) : e;
        }
        inSharedLoaders.put(source, type);
        ofNodes.add(type);
        JdkStatics.current().defined.add(type);
        return type;
    }

    private static byte[] rewriteOf(byte[] original) {
        Sim.beginShared("the rewrite of a class");
        try {
            rewritten.set(rewrite.apply(original));
            return rewritten.get();
        } catch (IllegalArgumentException e) {
            throw Unsupported.call("a class that cannot be rewritten: " + e.getMessage());
        } finally {
            Sim.endShared();
        }
    }
}
