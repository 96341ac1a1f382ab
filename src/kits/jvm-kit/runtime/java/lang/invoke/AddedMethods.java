package java.lang.invoke;

import java.lang.reflect.Member;

/** Finds the methods that the kit's build has added to a class, whatever their access. */
public final class AddedMethods {
    /** The end of the names of all members that the build adds. */
    public static final String SUFFIX = "$kit";

    private AddedMethods() { }

    /** Null unless the class itself declares such a static method. */
    public static MethodHandle find(Class<?> type, String name, MethodType signature) {
        return find(type, name, signature, MethodHandleNatives.Constants.REF_invokeStatic);
    }

    /** The method that differs from this one only by the end of its name, or null. */
    public static MethodHandle twinOf(Member method, String end) {
        MemberName own = (MemberName) method;
        return find(own.getDeclaringClass(), own.getName().concat(end), own.getMethodType(), own.getReferenceKind());
    }

    private static MethodHandle find(Class<?> type, String name, MethodType signature, byte kind) {
        MemberName found =
            MethodHandles.Lookup.IMPL_LOOKUP.resolveOrNull(kind, new MemberName(type, name, signature, kind));
        return found == null || found.getDeclaringClass() != type ? null
            : DirectMethodHandle.make(kind, type, found, type);
    }
}
