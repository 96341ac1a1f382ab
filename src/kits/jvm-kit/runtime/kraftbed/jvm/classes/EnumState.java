package kraftbed.jvm.classes;

import jdk.internal.vm.annotation.ForceInline;
import kraftbed.jvm.jdk.Mark;
import kraftbed.jvm.jdk.Memory;
import kraftbed.jvm.threads.StaticFields;

/**
 * The constants of an enum that is an {@link OwnClass}.
 *
 * <p>A constant is one object in the JVM, because annotations, the JDK's tables and the clients' shared memory refer to
 * it. That object has only its name and ordinal. Its other fields are in the object that each process constructs.
 */
public final class EnumState {
    private static final Mark<OwnClass> TYPE_OF_CONSTANT = Mark.of(Enum.class);

    private EnumState() { }

    /** The object that has the constant's fields in the running process. */
    @ForceInline
    public static Enum<?> of(Enum<?> constant) {
        int ordinal = constant.ordinal();
        OwnClass type = TYPE_OF_CONSTANT.get(constant);
        if (type == null) {
            return constant;
        }
        Object[] fields = StaticFields.ifReady(type.number);
        fields = fields != null ? fields : Statics.atOnce(type.number);
        return (Enum<?>) fields[fields.length - 1 - ordinal];
    }

    /** The shared constant for an object that the process constructs. */
    public static Enum<?> constantOf(Enum<?> made) throws InstantiationException {
        OwnClass type = OwnClass.of(made.getDeclaringClass());
        int ordinal = made.ordinal();
        // An obfuscator may have removed the fields of the constants.
        if (type == null || ordinal >= type.constants.length) {
            return made;
        }
        if (type.constants[ordinal] == null) {
            Enum<?> constant = (Enum<?>) Memory.UNSAFE.allocateInstance(made.getClass());
            Memory.UNSAFE.putReference(constant, Memory.field(Enum.class, "name"), made.name());
            Memory.UNSAFE.putInt(constant, Memory.field(Enum.class, "ordinal"), ordinal);
            TYPE_OF_CONSTANT.set(constant, type);
            type.constants[ordinal] = constant;
        }
        Object[] fields = Statics.atOnce(type.number);
        fields[fields.length - 1 - ordinal] = made;
        return type.constants[ordinal];
    }
}
