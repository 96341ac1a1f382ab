package kraftbed.jvm.system;

import java.lang.reflect.Proxy;
import jdk.internal.misc.VM;
import kraftbed.jvm.jdk.Hook;

/** All identity hashes are equal, so that they replay. Classes and enums hash their names, which keeps tables fast. */
public final class Hashes {
    private Hashes() { }

    /** The number in the name of a hidden class or a proxy depends on earlier runs. */
    public static int ofClass(Class<?> type) {
        return type.isHidden() || type.getSuperclass() == Proxy.class ? 1 : ofName(type.getName());
    }

    @Hook(value = "java/lang/Enum.hashCode", always = true)
    public static int ofConstant(Enum<?> constant) {
        return ofName(constant.name());
    }

    /** Before {@code System} is ready, {@code String.hashCode} would leave {@code ArraysSupport} broken for good. */
    private static int ofName(String name) {
        if (VM.initLevel() > 0) {
            return name.hashCode();
        }
        int hash = 0;
        for (int i = 0; i < name.length(); i++) {
            hash = 31 * hash + name.charAt(i);
        }
        return hash;
    }
}
