package kraftbed.host;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/**
 * Lets the kernel keep the core from the real machine, also in native libraries. See {@code man 7 landlock}.
 *
 * <p>A limit holds for the calling thread, which runs all nodes, and for all threads and processes that it starts.
 */
final class Landlock {
    private static final int CREATE_RULESET = 444;
    private static final int ADD_RULE = 445;
    private static final int RESTRICT_SELF = 446;
    private static final int SET_NO_NEW_PRIVILEGES = 38;
    private static final int OPEN_PATH = 010000000;

    private static final long WRITE = 1 << 1;
    /** Removing and making names of all kinds. */
    private static final long CHANGE_NAMES = 0b1_1111_1111 << 4;
    private static final long MOVE = 1 << 13;
    private static final long TRUNCATE = 1 << 14;
    private static final long BIND_AND_CONNECT = 0b11;
    private static final long ABSTRACT_SOCKETS_AND_SIGNALS = 0b11;

    /** Negative if the kernel lacks Landlock, or a container forbids it. */
    private static final int VERSION = call("syscall", CREATE_RULESET, 0, 0, 1);

    private Landlock() { }

    static boolean isAvailable() {
        return VERSION > 0;
    }

    /** From now on, only these files can be written, and those below these folders. */
    static void limitWrites(List<Path> writable) {
        if (!isAvailable()) {
            return;
        }
        long rights = WRITE | CHANGE_NAMES | (VERSION >= 2 ? MOVE : 0) | (VERSION >= 3 ? TRUNCATE : 0);
        int rules = create(rights, 0, 0);
        for (Path path : writable) {
            allow(rules, path, Files.isDirectory(path) ? rights : rights & (WRITE | TRUNCATE));
        }
        enforce(rules);
    }

    /** From now on, no real TCP socket can be bound or connected, and no other process gets a signal. */
    static void forbidNetwork() {
        if (VERSION >= 4) {
            int rules = create(MOVE, BIND_AND_CONNECT, VERSION >= 6 ? ABSTRACT_SOCKETS_AND_SIGNALS : 0);
            // Each set of rules forbids moves between folders, unless it allows them.
            allow(rules, Path.of("/"), MOVE);
            enforce(rules);
        }
    }

    private static int create(long files, long network, long scopes) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment handled = arena.allocateFrom(JAVA_LONG, files, network, scopes);
            return succeed("syscall", CREATE_RULESET, handled.address(), handled.byteSize());
        }
    }

    private static void allow(int rules, Path path, long rights) {
        try (Arena arena = Arena.ofConfined()) {
            int file = succeed("open", arena.allocateFrom(path.toString()).address(), OPEN_PATH);
            // The kernel takes no rule for a pipe or a socket, and does not limit them.
            call("syscall", ADD_RULE, rules, 1, arena.allocateFrom(JAVA_LONG, rights, file).address());
            call("close", file);
        }
    }

    private static void enforce(int rules) {
        succeed("prctl", SET_NO_NEW_PRIVILEGES, 1);
        succeed("syscall", RESTRICT_SELF, rules);
        call("close", rules);
    }

    private static int succeed(String function, long... arguments) {
        int result = call(function, arguments);
        if (result < 0) {
            throw new IllegalStateException("Landlock cannot be set up: " + function + Arrays.toString(arguments));
        }
        return result;
    }

    /** All these functions take up to five numbers in registers. */
    @SuppressWarnings("restricted")
    private static int call(String function, long... given) {
        long[] all = Arrays.copyOf(given, 5);
        Linker linker = Linker.nativeLinker();
        MethodHandle handle = linker.downcallHandle(
            FunctionDescriptor.of(JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG));
        try {
            return (int) handle.invokeExact(
                linker.defaultLookup().findOrThrow(function), all[0], all[1], all[2], all[3], all[4]);
        } catch (Throwable e) {
            throw new AssertionError(e);
        }
    }
}
