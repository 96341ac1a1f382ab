package kraftbed.jvm.system;

import java.lang.reflect.Proxy;
import jdk.internal.misc.VM;
import jdk.internal.vm.annotation.DontInline;
import kraftbed.jvm.jdk.Hook;
import kraftbed.jvm.jdk.Memory;
import kraftbed.jvm.threads.Limit;
import kraftbed.jvm.threads.LoneProcess;
import kraftbed.jvm.threads.Sim;

/**
 * The JVM gives all objects the identity hash 1, so that hashes replay. Classes and enums hash their names, which keeps
 * tables fast. In a test, the objects that the project's own code constructs get their hashes from the seed.
 */
public final class Hashes {
    /** The bits of the identity hash and of the lock in the first word of an object; see HotSpot's markWord.hpp. */
    private static final long HASH = 0x7FFF_FFFFL << 11;
    private static final long LOCK = 0b11;
    private static final long UNLOCKED = 0b01;

    private Hashes() { }

    /** The build puts this call behind a constructor. A later moment could not tell whether runs share the object. */
    @DontInline
    public static void assign(Object created) {
        if (LoneProcess.current() instanceof LoneProcess lone && !lone.isMuted() && hasNone(created)) {
            Memory.UNSAFE.getAndBitwiseOrLong(created, 0, lone.nextHash() & HASH);
        }
    }

    /** The same for a class whose logic uses its own hash, as in {@code compareTo}. It also acts in a node. */
    @DontInline
    public static void assignDistinct(Object created) {
        if (LoneProcess.current() != null) {
            assign(created);
        } else if (Sim.isOn() && !Sim.process().isNeutral() && hasNone(created)) {
            Memory.UNSAFE.getAndBitwiseOrLong(created, 0, Sim.process().nextHash() & HASH);
        }
    }

    /** The build puts this call behind the project's own calls for a hash. Returns that hash. */
    @DontInline
    public static int afterRead(Object object, int hash) {
        if (hash == 1 && (Memory.UNSAFE.getLongVolatile(object, 0) & HASH) == Long.lowestOneBit(HASH)) {
            return (int) Limit.IDENTITY_HASHES.meetWith(hash, "");
        }
        return hash;
    }

    /** The number in the name of a hidden class or a proxy depends on earlier runs. */
    public static int ofClass(Class<?> type) {
        return type.isHidden() || type.getSuperclass() == Proxy.class ? 1 : ofName(type.getName());
    }

    @Hook(value = "java/lang/Enum.hashCode", always = true)
    public static int ofConstant(Enum<?> constant) {
        return ofName(constant.name());
    }

    private static boolean hasNone(Object object) {
        return (Memory.UNSAFE.getLongVolatile(object, 0) & (HASH | LOCK)) == UNLOCKED;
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
