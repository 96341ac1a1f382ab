package kraftbed.jvm.files;

import java.io.FileDescriptor;
import java.io.IOException;
import kraftbed.jvm.descriptors.Descriptor;
import kraftbed.jvm.descriptors.Descriptors;
import kraftbed.jvm.descriptors.StandardStreams;
import kraftbed.jvm.jdk.Hook;
import kraftbed.jvm.jdk.Memory;
import kraftbed.jvm.network.SocketHooks;
import sun.nio.ch.IOStatus;
import sun.nio.fs.Errno;

/** The system calls of a {@code FileChannel}. */
public final class ChannelHooks {
    private static final String CALLS = "sun/nio/ch/UnixFileDispatcherImpl.";

    /** A call on an open file. */
    interface Call {
        long on(OpenFile file) throws Errno, IOException;
    }

    private ChannelHooks() { }

    public static boolean isSimulated(Object descriptor) {
        return Descriptors.isSimulated(Descriptors.numberOf((FileDescriptor) descriptor))
            || StandardStreams.isStandard(descriptor);
    }

    public static boolean isSimulatedNumber(int number) {
        return Descriptors.isSimulated(number);
    }

    @Hook(value = CALLS + "read0", when = "isSimulated")
    public static int read(FileDescriptor descriptor, long address, int length) throws IOException {
        return SocketHooks.isSocket(descriptor) ? SocketHooks.read(descriptor, address, length)
            : (int) call(descriptor, file -> deliver(file.read(length), address));
    }

    @Hook(value = CALLS + "pread0", when = "isSimulated")
    public static int readAt(FileDescriptor descriptor, long address, int length, long at) throws IOException {
        return (int) call(descriptor, file -> deliver(file.readAt(at, length), address));
    }

    @Hook(value = CALLS + "readv0", when = "isSimulated")
    public static long scatter(FileDescriptor descriptor, long vectors, int count) throws IOException {
        if (SocketHooks.isSocket(descriptor)) {
            return SocketHooks.scatter(descriptor, vectors, count);
        }
        long total = 0;
        for (int i = 0; i < count; i++) {
            total += Math.max(0, read(descriptor, Memory.addressOf(vectors, i), Memory.lengthOf(vectors, i)));
        }
        return total == 0 ? IOStatus.EOF : total;
    }

    @Hook(CALLS + "write0")
    public static int write(FileDescriptor descriptor, long address, int length) throws IOException {
        return SocketHooks.isSocket(descriptor) ? SocketHooks.write(descriptor, address, length)
            : (int) call(descriptor, file -> file.write(Memory.read(address, length)));
    }

    @Hook(CALLS + "pwrite0")
    public static int writeAt(FileDescriptor descriptor, long address, int length, long at) throws IOException {
        return (int) call(descriptor, file -> file.writeAt(at, Memory.read(address, length)));
    }

    @Hook(CALLS + "writev0")
    public static long gather(FileDescriptor descriptor, long vectors, int count) throws IOException {
        return SocketHooks.isSocket(descriptor) ? SocketHooks.gather(descriptor, vectors, count)
            : call(descriptor, file -> file.write(Memory.gather(vectors, count)));
    }

    @Hook(CALLS + "force0")
    public static int force(FileDescriptor descriptor, boolean withMetadata) throws IOException {
        return (int) call(descriptor, file -> {
            file.sync(withMetadata);
            return 0;
        });
    }

    @Hook(CALLS + "truncate0")
    public static int truncate(FileDescriptor descriptor, long length) throws IOException {
        return (int) call(descriptor, file -> {
            file.resize(length);
            return 0;
        });
    }

    /** A negative position only asks for the present one. */
    @Hook(value = CALLS + "seek0", when = "isSimulated")
    public static long seek(FileDescriptor descriptor, long to) throws IOException {
        return call(descriptor, file -> file.position = to < 0 ? file.position : to);
    }

    @Hook(value = CALLS + "size0", when = "isSimulated")
    public static long size(FileDescriptor descriptor) throws IOException {
        return call(descriptor, file -> file.inode.size);
    }

    @Hook(value = CALLS + "available0", when = "isSimulated")
    public static int available(FileDescriptor descriptor) throws IOException {
        return (int) call(descriptor, OpenFile::available);
    }

    @Hook(value = CALLS + "isOther0", when = "isSimulated")
    public static boolean isOther(FileDescriptor descriptor) {
        return false;
    }

    /** A node has one process. The JDK itself refuses a second lock within it. */
    @Hook(CALLS + "lock0")
    public static int lock(FileDescriptor descriptor, boolean waits, long at, long length, boolean isShared) {
        return 0;
    }

    @Hook(CALLS + "release0")
    public static void unlock(FileDescriptor descriptor, long at, long length) { }

    @Hook("sun/nio/ch/FileKey.init")
    public static void identify(FileDescriptor descriptor, long[] key) throws IOException {
        key[1] = call(descriptor, file -> file.inode.number);
    }

    @Hook(value = {CALLS + "closeIntFD", "sun/nio/fs/UnixNativeDispatcher.close0"}, when = "isSimulatedNumber")
    public static void close(int number) {
        Descriptors.close(number);
    }

    /** A channel on a real file copies by reads and writes. */
    @Hook("sun/nio/ch/FileDispatcherImpl.transferTo0")
    public static long transferTo(FileDescriptor from, long at, long length, FileDescriptor to, boolean appends)
            throws IOException {
        return !isSimulated(from) ? IOStatus.UNSUPPORTED_CASE : call(from, file -> {
            byte[] bytes = file.readAt(at, length);
            return SocketHooks.isSocket(to) ? SocketHooks.send(to, bytes)
                : ((OpenFile) Descriptors.get(to, Descriptor.class)).write(bytes);
        });
    }

    @Hook("sun/nio/ch/FileDispatcherImpl.transferFrom0")
    public static long transferFrom(FileDescriptor from, FileDescriptor to, long at, long length, boolean appends)
            throws IOException {
        return !isSimulated(from) ? IOStatus.UNSUPPORTED_CASE
            : call(from, file -> Descriptors.get(to, OpenFile.class).writeAt(at, file.read(length)));
    }

    static long call(FileDescriptor descriptor, Call call) throws IOException {
        if (!descriptor.valid()) {
            throw new IOException("Stream Closed");
        }
        try {
            return call.on(StandardStreams.isStandard(descriptor) ? OpenFile.open("/dev/null", OpenFile.READ_WRITE, 0)
                : Descriptors.get(descriptor, OpenFile.class));
        } catch (Errno e) {
            throw new IOException(e.getMessage());
        }
    }

    private static int deliver(byte[] bytes, long address) {
        Disk.current().mappings.beforeChange(address, bytes.length);
        Memory.write(address, bytes, 0, bytes.length);
        return bytes.length == 0 ? IOStatus.EOF : bytes.length;
    }
}
