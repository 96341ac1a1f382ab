package kraftbed.jvm.system;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import jdk.internal.misc.Unsafe;
import kraftbed.jvm.jdk.Memory;

/** Tells objects and fields apart for an observer, which cannot use identity hashes because all are equal. */
public final class Identities {
    private Identities() { }

    /** A number for each object. Two of the numbers are equal only for the same object. */
    public static long[] of(Object[] objects) {
        long[] addresses = addressesOf(objects);
        // A garbage collection between two reads would move some objects.
        return Arrays.equals(addresses, addressesOf(objects)) ? addresses : of(objects);
    }

    /**
     * The field of an object of this class that an atomic operation accesses; null if that is unknown.
     *
     * @param handle a field updater, a {@code VarHandle}, or an offset of {@code Unsafe}
     */
    public static Field fieldOf(Class<?> type, Object handle) {
        try {
            long offset = handle instanceof Long given ? given : offsetIn(handle);
            for (Class<?> owner = type; owner != null; owner = owner.getSuperclass()) {
                for (Field field : owner.getDeclaredFields()) {
                    if (!Modifier.isStatic(field.getModifiers()) && Memory.UNSAFE.objectFieldOffset(field) == offset) {
                        return field;
                    }
                }
            }
            return null;
        } catch (LinkageError e) {
            // Another field has the type of an optional library.
            return null;
        }
    }

    private static long offsetIn(Object handle) {
        for (Class<?> owner = handle.getClass(); owner != null; owner = owner.getSuperclass()) {
            for (Field field : owner.getDeclaredFields()) {
                if (field.getType() == long.class && field.getName().matches("offset|fieldOffset")) {
                    return Memory.UNSAFE.getLong(handle, Memory.UNSAFE.objectFieldOffset(field));
                }
            }
        }
        return -1;
    }

    private static long[] addressesOf(Object[] objects) {
        long[] addresses = new long[objects.length];
        for (int i = 0; i < objects.length; i++) {
            long at = Unsafe.ARRAY_OBJECT_BASE_OFFSET + (long) Unsafe.ARRAY_OBJECT_INDEX_SCALE * i;
            addresses[i] = Unsafe.ARRAY_OBJECT_INDEX_SCALE == Integer.BYTES ? Memory.UNSAFE.getInt(objects, at)
                : Memory.UNSAFE.getLong(objects, at);
        }
        return addresses;
    }
}
