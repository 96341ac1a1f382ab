package kraftbed.jvm.descriptors;

import java.io.FileDescriptor;
import java.util.ArrayList;
import java.util.List;
import kraftbed.jvm.jdk.Memory;
import kraftbed.jvm.threads.NodeProcess;
import kraftbed.jvm.threads.ProcessLocal;
import kraftbed.jvm.threads.Unsupported;

/** The file descriptors of one process. Their numbers are far above real ones, and are never used again. */
public final class Descriptors {
    private static final int FIRST = 1 << 28;
    private static final int FIRST_NEUTRAL = 1 << 29;
    private static final long NUMBER = Memory.field(FileDescriptor.class, "fd");
    private static final ProcessLocal<Descriptors> OF_PROCESS = new ProcessLocal<>() {
        @Override
        protected Descriptors create(NodeProcess process) {
            return new Descriptors(process.isNeutral() ? FIRST_NEUTRAL : FIRST);
        }
    };

    private final int first;
    private final List<Descriptor> open = new ArrayList<>();

    private Descriptors(int first) {
        this.first = first;
    }

    public static int numberOf(FileDescriptor descriptor) {
        return Memory.UNSAFE.getInt(descriptor, NUMBER);
    }

    public static void setNumber(FileDescriptor descriptor, int number) {
        Memory.UNSAFE.putInt(descriptor, NUMBER, number);
    }

    public static boolean isSimulated(long number) {
        return number >= FIRST && number < 2L * FIRST_NEUTRAL;
    }

    /** The open descriptor of the running process. */
    public static <T extends Descriptor> T get(int number, Class<T> kind) {
        Descriptors own = OF_PROCESS.get();
        int index = number - own.first;
        Descriptor found = index >= 0 && index < own.open.size() ? own.open.get(index) : null;
        if (!kind.isInstance(found)) {
            throw Unsupported.call("a file or socket that this node has not opened, as in an object of main");
        }
        return kind.cast(found);
    }

    public static <T extends Descriptor> T get(FileDescriptor descriptor, Class<T> kind) {
        return get(numberOf(descriptor), kind);
    }

    public static int add(Descriptor descriptor) {
        Descriptors own = OF_PROCESS.get();
        own.open.add(descriptor);
        return own.first + own.open.size() - 1;
    }

    public static void close(int number) {
        Descriptor descriptor = get(number, Descriptor.class);
        Descriptors own = OF_PROCESS.get();
        own.open.set(number - own.first, null);
        descriptor.close();
    }
}
