package kraftbed.jvm.classes;

import java.lang.invoke.AddedMethods;
import java.lang.invoke.MethodType;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import kraftbed.jvm.jdk.Hook;
import kraftbed.jvm.jdk.Memory;

/**
 * Shows a test the modifier {@code synchronized}, which the build has removed, and hides an added class initializer.
 * The default {@code serialVersionUID} depends on both. The build's {@code TestCode} leaves a method as a note of each.
 */
public final class OriginalMembers {
    private static final String SYNCHRONIZED = "$synchronized" + AddedMethods.SUFFIX;

    private static boolean areShown;

    private OriginalMembers() { }

    public static void show() {
        areShown = true;
    }

    @Hook(value = "java/io/ObjectStreamClass.hasStaticInitializer", runs = Hook.Runs.AFTER)
    public static boolean hasInitializer(boolean has, Class<?> type) {
        return has && !(areShown
            && AddedMethods.find(type, "$noInit" + AddedMethods.SUFFIX, MethodType.methodType(void.class)) != null);
    }

    static void restoreModifiers(Member[] all) {
        for (int i = 0; areShown && i < all.length; i++) {
            if (all[i] instanceof Method note && note.getName().endsWith(SYNCHRONIZED)) {
                for (Method method : (Method[]) all) {
                    if (note.getName().equals(method.getName() + SYNCHRONIZED)
                        && note.getReturnType() == method.getReturnType()
                        && Arrays.equals(note.getParameterTypes(), method.getParameterTypes())) {
                        Memory.setInt(method, "modifiers", method.getModifiers() | Modifier.SYNCHRONIZED);
                    }
                }
            }
        }
    }
}
