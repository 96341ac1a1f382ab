package probe;

import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.lang.ref.Cleaner;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executors;

/** Calls that would reach the real machine. The property {@code real} names a real folder of the test. */
final class RealMachine {
    private static volatile Object garbage;

    private RealMachine() { }

    /** The node's files have the names of real ones. The garbage makes the real collector run. */
    static String deleteLater() throws Exception {
        Path folder = Files.createDirectories(Path.of(System.getProperty("real")));
        Files.createFile(folder.resolve("at exit")).toFile().deleteOnExit();
        Cleaner.create().register(new Object(), Files.createFile(folder.resolve("by cleaner")).toFile()::delete);
        Reference<Object> weak = new WeakReference<>(new Object());
        Thread worker = Executors.newSingleThreadExecutor().submit(Thread::currentThread).get();
        for (int i = 0; i < 400; i++) {
            garbage = new byte[1 << 20];
            Thread.sleep(1);
        }
        return "weak reference kept: " + (weak.get() != null) + ", lost executor runs: " + worker.isAlive();
    }

    /** The C library's function that creates a file. Only {@code main} may link it. */
    static MethodHandle linkCreate() {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().findOrThrow("creat"),
            FunctionDescriptor.of(JAVA_INT, ValueLayout.ADDRESS, JAVA_INT));
    }

    static String createNatively(MethodHandle create) {
        try (Arena arena = Arena.ofConfined()) {
            int file = (int) create.invokeExact(arena.allocateFrom(System.getProperty("real") + "/native"), 0600);
            return file < 0 ? "refused" : "created";
        } catch (Throwable e) {
            throw new AssertionError(e);
        }
    }
}
