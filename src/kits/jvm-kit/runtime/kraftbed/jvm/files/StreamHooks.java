package kraftbed.jvm.files;

import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.SyncFailedException;
import java.util.Arrays;
import java.util.Objects;
import kraftbed.jvm.descriptors.Descriptors;
import kraftbed.jvm.descriptors.StandardStreams;
import kraftbed.jvm.jdk.Hook;
import kraftbed.jvm.jdk.Memory;
import sun.nio.fs.Errno;

/** The native methods of the file streams of {@code java.io}, and of {@code RandomAccessFile}. */
public final class StreamHooks {
    private static final String IN = "java/io/FileInputStream.";
    private static final String OUT = "java/io/FileOutputStream.";
    private static final String RANDOM = "java/io/RandomAccessFile.";
    /** The modes of a RandomAccessFile. */
    private static final int READ_WRITE = 2;
    private static final int SYNC_ALL = 4;
    private static final int SYNC_DATA = 8;

    private StreamHooks() { }

    public static boolean isSimulated(Object stream) throws IOException {
        return ChannelHooks.isSimulated(descriptorOf(stream));
    }

    public static boolean isSimulatedPath(Object path) {
        return !ProgramFiles.contain((String) path);
    }

    public static boolean opensSimulated(Object path, int mode) {
        return (mode & READ_WRITE) != 0 || isSimulatedPath(path);
    }

    @Hook(value = IN + "open0", when = "isSimulatedPath", from = 1)
    public static void openInput(Object stream, String path) throws IOException {
        open(stream, path, 0);
    }

    @Hook(OUT + "open0")
    public static void openOutput(Object stream, String path, boolean appends) throws IOException {
        open(stream, path, OpenFile.WRITE_ONLY | OpenFile.CREATE | (appends ? OpenFile.APPEND : OpenFile.TRUNCATE));
        Memory.UNSAFE.putBoolean(descriptorOf(stream), Memory.field(FileDescriptor.class, "append"), appends);
    }

    @Hook(value = RANDOM + "open0", when = "opensSimulated", from = 1)
    public static void openRandom(Object stream, String path, int mode) throws IOException {
        int syncs = (mode & SYNC_ALL) != 0 ? OpenFile.SYNC_ALL : (mode & SYNC_DATA) != 0 ? OpenFile.SYNC_DATA : 0;
        open(stream, path, (mode & READ_WRITE) == 0 ? 0 : OpenFile.READ_WRITE | OpenFile.CREATE | syncs);
    }

    @Hook(value = {IN + "read0", RANDOM + "read0"}, when = "isSimulated")
    public static int readByte(Object stream) throws IOException {
        byte[] one = new byte[1];
        return read(stream, one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }

    @Hook(value = {IN + "readBytes", RANDOM + "readBytes0"}, when = "isSimulated")
    public static int read(Object stream, byte[] into, int from, int length) throws IOException {
        Objects.checkFromIndexSize(from, length, into.length);
        return length == 0 ? 0 : (int) ChannelHooks.call(descriptorOf(stream), file -> {
            byte[] bytes = file.read(length);
            System.arraycopy(bytes, 0, into, from, bytes.length);
            return bytes.length == 0 ? -1 : bytes.length;
        });
    }

    @Hook(RANDOM + "write0")
    public static void writeByte(Object stream, int value) throws IOException {
        write(stream, new byte[] {(byte) value}, 0, 1);
    }

    @Hook(OUT + "write")
    public static void writeByte(Object stream, int value, boolean appends) throws IOException {
        writeByte(stream, value);
    }

    /** Bytes for the real standard output or error become log lines. */
    @Hook(RANDOM + "writeBytes0")
    public static void write(Object stream, byte[] bytes, int from, int length) throws IOException {
        Objects.checkFromIndexSize(from, length, bytes.length);
        FileDescriptor descriptor = descriptorOf(stream);
        if (descriptor == FileDescriptor.out || descriptor == FileDescriptor.err) {
            StandardStreams.print(bytes, from, length);
        } else if (length > 0) {
            ChannelHooks.call(descriptor, file -> file.write(Arrays.copyOfRange(bytes, from, from + length)));
        }
    }

    @Hook(OUT + "writeBytes")
    public static void write(Object stream, byte[] bytes, int from, int length, boolean appends) throws IOException {
        write(stream, bytes, from, length);
    }

    @Hook(value = {IN + "length0", RANDOM + "length0"}, when = "isSimulated")
    public static long length(Object stream) throws IOException {
        return ChannelHooks.size(descriptorOf(stream));
    }

    @Hook(RANDOM + "setLength0")
    public static void setLength(Object stream, long length) throws IOException {
        ChannelHooks.truncate(descriptorOf(stream), length);
        seek(stream, Math.min(length, position(stream)));
    }

    @Hook(value = {IN + "position0", RANDOM + "getFilePointer"}, when = "isSimulated")
    public static long position(Object stream) throws IOException {
        return ChannelHooks.seek(descriptorOf(stream), -1);
    }

    @Hook(value = RANDOM + "seek0", when = "isSimulated")
    public static void seek(Object stream, long to) throws IOException {
        ChannelHooks.seek(descriptorOf(stream), to);
    }

    @Hook(value = IN + "skip0", when = "isSimulated")
    public static long skip(Object stream, long count) throws IOException {
        if (position(stream) + count < 0) {
            throw new IOException("Invalid argument");
        }
        seek(stream, position(stream) + count);
        return count;
    }

    @Hook(value = IN + "available0", when = "isSimulated")
    public static int available(Object stream) throws IOException {
        return ChannelHooks.available(descriptorOf(stream));
    }

    @Hook(value = IN + "isRegularFile0", when = "isSimulated")
    public static boolean isRegular(Object stream, FileDescriptor descriptor) {
        return true;
    }

    @Hook("java/io/FileDescriptor.sync0")
    public static void sync(FileDescriptor descriptor) throws SyncFailedException {
        try {
            ChannelHooks.force(descriptor, true);
        } catch (IOException e) {
            throw new SyncFailedException("sync failed");
        }
    }

    @Hook(value = "java/io/FileDescriptor.close0", when = "isSimulated")
    public static void close(FileDescriptor descriptor) {
        Descriptors.close(Descriptors.numberOf(descriptor));
        Descriptors.setNumber(descriptor, -1);
    }

    public static boolean needsNoCleaner(Object descriptor) {
        return descriptor != null && ChannelHooks.isSimulated(descriptor);
    }

    /** The garbage collector must close no file, because its times do not replay. */
    @Hook(value = "java/io/FileCleanable.register", when = "needsNoCleaner")
    public static void registerCleaner() { }

    private static void open(Object stream, String path, int flags) throws IOException {
        try {
            OpenFile file = OpenFile.open(path, flags, 0666);
            Disk.check(!file.inode.isDirectory(), Errno.EISDIR);
            Descriptors.setNumber(descriptorOf(stream), Descriptors.add(file));
        } catch (Errno e) {
            throw new FileNotFoundException(path + " (" + e.getMessage() + ")");
        }
    }

    private static FileDescriptor descriptorOf(Object stream) throws IOException {
        // A switch on types would load classes, and the JDK reads classes through these streams.
        if (stream instanceof RandomAccessFile file) {
            return file.getFD();
        }
        if (stream instanceof FileInputStream input) {
            return input.getFD();
        }
        return stream instanceof FileOutputStream output ? output.getFD() : (FileDescriptor) stream;
    }
}
