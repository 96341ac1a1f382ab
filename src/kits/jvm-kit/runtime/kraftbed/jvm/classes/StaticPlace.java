package kraftbed.jvm.classes;

import java.lang.invoke.AddedMethods;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.util.Map;
import jdk.internal.misc.Unsafe;
import kraftbed.jvm.jdk.Memory;

/** The element of an array in which each process keeps one static field. */
record StaticPlace(OwnClass owner, int index, Class<?> type) {
    /** Null if all processes share this static field. */
    static StaticPlace of(Member field) {
        Memory.UNSAFE.ensureClassInitialized(field.getDeclaringClass());
        if (OwnClass.of(field.getDeclaringClass()) instanceof OwnClass owner) {
            for (Map.Entry<Integer, Field> variable : owner.variables().entrySet()) {
                if (variable.getValue().getName().equals(field.getName())) {
                    return new StaticPlace(owner, variable.getKey(), variable.getValue().getType());
                }
            }
        }
        return null;
    }

    /** The array of the running process. */
    static Object arrayOf(StaticPlace place) {
        Object[] fields = Statics.of(place.owner.number);
        return place.type.isPrimitive() ? fields[place.index] : fields;
    }

    /** For {@code Unsafe}. */
    long offset() {
        return Memory.UNSAFE.arrayBaseOffset(arrayType()) + (long) element() * Unsafe.ARRAY_OBJECT_INDEX_SCALE;
    }

    /** Each access by this handle reaches the field of the process that runs then. */
    VarHandle handle() {
        MethodHandle array = AddedMethods
            .find(StaticPlace.class, "arrayOf", MethodType.methodType(Object.class, StaticPlace.class))
            .bindTo(this).asType(MethodType.methodType(arrayType()));
        VarHandle any = MethodHandles.insertCoordinates(MethodHandles.arrayElementVarHandle(arrayType()), 1, element());
        MethodHandle cast = MethodHandles.identity(type);
        return MethodHandles.filterValue(MethodHandles.collectCoordinates(any, 0, array),
            cast.asType(MethodType.methodType(any.varType(), type)),
            cast.asType(MethodType.methodType(type, any.varType())));
    }

    /** Gives the JVM's own field the value that the running process has. */
    void copyTo(Field real) throws ReflectiveOperationException {
        String kind = type.isPrimitive() ? type.getName() : "reference";
        Unsafe.class.getMethod("put" + Character.toUpperCase(kind.charAt(0)) + kind.substring(1),
            Object.class, long.class, arrayType().componentType()).invoke(Memory.UNSAFE,
            Memory.UNSAFE.staticFieldBase(real), Memory.UNSAFE.staticFieldOffset(real),
            Array.get(arrayOf(this), element()));
    }

    private Class<?> arrayType() {
        return type.isPrimitive() ? type.arrayType() : Object[].class;
    }

    private int element() {
        return type.isPrimitive() ? 0 : index;
    }
}
