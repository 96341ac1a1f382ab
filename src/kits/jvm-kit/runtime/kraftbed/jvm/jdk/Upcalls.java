package kraftbed.jvm.jdk;

import java.lang.foreign.Arena;
import java.lang.foreign.SymbolLookup;

/**
 * The calls of Java code that native code or the JVM has made, such as that of a class loader. A continuation cannot
 * yield inside such a call. HotSpot gives each of them a new block of JNI handles.
 */
public final class Upcalls {
    private static final long NATIVE_THREAD = Memory.field(Thread.class, "eetop");
    @SuppressWarnings("restricted")
    private static final SymbolLookup JVM = SymbolLookup.libraryLookup("libjvm.so", Arena.global());
    private static final long HANDLES = offsetOf("JavaThread", "_active_handles");

    private Upcalls() { }

    /** Initializes this class, which needs a real thread. */
    public static void prepare() { }

    /** A number for the innermost such call of a real thread. Each call around that one has another number. */
    public static long innermost(Thread thread) {
        return Memory.UNSAFE.getLong(Memory.UNSAFE.getLong(thread, NATIVE_THREAD) + HANDLES);
    }

    /** Reads the table in which HotSpot describes its own fields for tools. */
    private static long offsetOf(String type, String field) {
        long typeName = variable("gHotSpotVMStructEntryTypeNameOffset");
        long fieldName = variable("gHotSpotVMStructEntryFieldNameOffset");
        long stride = variable("gHotSpotVMStructEntryArrayStride");
        long first = variable("gHotSpotVMStructs");
        for (long entry = first; Memory.UNSAFE.getLong(entry + typeName) != 0; entry += stride) {
            if (textAt(entry + typeName).equals(type) && textAt(entry + fieldName).equals(field)) {
                return Memory.UNSAFE.getLong(entry + variable("gHotSpotVMStructEntryOffsetOffset"));
            }
        }
        throw new IllegalStateException("this JVM has no field " + type + "::" + field);
    }

    private static long variable(String name) {
        return Memory.UNSAFE.getLong(JVM.findOrThrow(name).address());
    }

    private static String textAt(long pointer) {
        return Memory.text(Memory.UNSAFE.getLong(pointer));
    }
}
