package kraftbed.jvm.classes;

import java.io.File;
import java.lang.reflect.Field;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import kraftbed.jvm.jdk.Hook;
import kraftbed.jvm.threads.MissingLibrary;
import kraftbed.jvm.threads.Sim;

/** Native libraries. Their calls are real, so only the adapter's {@code main} may load them. */
public final class NativeCode {
    private static final Set<String> LOADED = ConcurrentHashMap.newKeySet();

    private NativeCode() { }

    /** The JVM initializes a class with native methods. These cannot initialize it, and read its real fields. */
    public static void prepare(Class<?> type) throws ReflectiveOperationException {
        if (!Sim.isOn()) {
            Statics.initialize(type);
            for (Field field : OwnClass.of(type).variables().values()) {
                StaticPlace.of(field).copyTo(field);
            }
        }
    }

    public static boolean isOutsideJdk(Object caller) {
        return caller != null && ((Class<?>) caller).getModule().getLayer() != ModuleLayer.boot();
    }

    /** Many libraries go on without their native code. */
    @Hook(value = {"java/lang/Runtime.load0", "java/lang/Runtime.loadLibrary0"}, when = "isOutsideJdk", from = 1)
    public static void load(Runtime runtime, Class<?> caller, String name) {
        if (!LOADED.contains(name)) {
            throw MissingLibrary.refusal("load " + name);
        }
    }

    @Hook({"jdk/internal/foreign/abi/AbstractLinker.downcallHandle0", "java/lang/foreign/SymbolLookup.libraryLookup"})
    public static Object link() {
        throw MissingLibrary.refusal("link a native function");
    }

    @Hook(value = "java/lang/ClassLoader.loadLibrary", runs = Hook.Runs.AFTER, when = "isOutsideJdk", always = true)
    public static Object onLibrary(Object library, Class<?> caller, String name) {
        LOADED.add(name);
        if (MainValues.adapter != null && caller.getProtectionDomain() != MainValues.adapter.getProtectionDomain()) {
            markLoaders(caller);
        }
        return library;
    }

    @Hook(value = "java/lang/ClassLoader.loadLibrary", runs = Hook.Runs.AFTER, when = "isOutsideJdk", always = true)
    public static Object onFile(Object library, Class<?> caller, File file) {
        onLibrary(library, caller, file.getPath());
        if (Scratch.folder != null && file.toPath().startsWith(Scratch.folder)) {
            markLoaders(caller);
        }
        return library;
    }

    /** A library's loader searches the real machine, and unpacks files. In a node, it must find that work done. */
    private static void markLoaders(Class<?> caller) {
        StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE).forEach(frame -> {
            if (OwnClass.of(frame.getDeclaringClass()) instanceof OwnClass own && own.type != MainValues.adapter
                && own.type.getProtectionDomain() == caller.getProtectionDomain()) {
                own.holdsLibrary = true;
            }
        });
    }
}
