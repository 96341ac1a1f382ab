package kraftbed.jvm.jdk;

import java.nio.charset.StandardCharsets;
import jdk.internal.misc.Unsafe;

/** The native memory that the JDK passes to system calls, and the private fields that these calls fill. */
public final class Memory {
    public static final Unsafe UNSAFE = Unsafe.getUnsafe();
    /** A {@code struct iovec} has an address and a length. */
    private static final int IOVEC_BYTES = 16;

    private Memory() { }

    public static long field(Class<?> type, String name) {
        return UNSAFE.objectFieldOffset(type, name);
    }

    public static void setLong(Object object, String name, long value) {
        UNSAFE.putLong(object, field(object.getClass(), name), value);
    }

    public static void setInt(Object object, String name, int value) {
        UNSAFE.putInt(object, field(object.getClass(), name), value);
    }

    public static void setObject(Object object, String name, Object value) {
        UNSAFE.putReference(object, field(object.getClass(), name), value);
    }

    public static byte[] read(long address, int length) {
        byte[] bytes = new byte[length];
        UNSAFE.copyMemory(null, address, bytes, Unsafe.ARRAY_BYTE_BASE_OFFSET, length);
        return bytes;
    }

    public static void write(long address, byte[] bytes, int from, int length) {
        UNSAFE.copyMemory(bytes, Unsafe.ARRAY_BYTE_BASE_OFFSET + from, null, address, length);
    }

    /** The bytes of so many {@code struct iovec}. */
    public static byte[] gather(long vectors, int count) {
        int length = 0;
        for (int i = 0; i < count; i++) {
            length += lengthOf(vectors, i);
        }
        byte[] bytes = new byte[length];
        for (int i = 0, at = 0; i < count; at += lengthOf(vectors, i++)) {
            long to = Unsafe.ARRAY_BYTE_BASE_OFFSET + at;
            UNSAFE.copyMemory(null, addressOf(vectors, i), bytes, to, lengthOf(vectors, i));
        }
        return bytes;
    }

    public static long addressOf(long vectors, int index) {
        return UNSAFE.getLong(vectors + (long) IOVEC_BYTES * index);
    }

    public static int lengthOf(long vectors, int index) {
        return (int) UNSAFE.getLong(vectors + (long) IOVEC_BYTES * index + Long.BYTES);
    }

    /** A string that ends with a zero byte. */
    public static String text(long address) {
        int length = 0;
        while (UNSAFE.getByte(address + length) != 0) {
            length++;
        }
        return new String(read(address, length), StandardCharsets.UTF_8);
    }
}
