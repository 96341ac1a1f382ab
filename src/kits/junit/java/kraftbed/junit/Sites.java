package kraftbed.junit;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.instruction.InvokeInstruction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import kraftbed.jvm.classes.ProgramClasses;

/** Decides which instructions are {@link Site}s, and numbers them. Classes have their internal names. */
final class Sites {
    /** Mockito keeps the calls of each mock in a collection of its own. */
    private static final Pattern SHARED_TYPE = Pattern.compile("java/util/(concurrent/(?!TimeUnit|ThreadLocalRandom).*"
        + "|\\w*(Map|List|Set|Queue|Deque|Collection|Iterator|Vector|Hashtable))"
        + "|org/mockito/.*/RegisteredInvocations");
    private static final Pattern ATOMIC = Pattern.compile("(compareAnd|getAnd|putOrdered).*|.*Volatile");
    private static final Pattern READS = Pattern.compile("(?!getAnd)(get|is|has|contains|peek|available|await|to[A-Z]"
        + "|floor|ceiling|higher|lower|first|last|remaining).*|.*Value|size|sum|join|wait|next|iterator|stream|forEach"
        + "|values|keySet|entrySet|indexOf|element|equals|readLock|writeLock");

    private final List<Site> all = new ArrayList<>();
    private final Map<String, Optional<ClassModel>> types = new HashMap<>();

    Site get(int number) {
        return all.get(number);
    }

    /** Null if no class of the program declares the field. */
    FieldModel declarationOf(String owner, String name) {
        for (ClassModel type = typeOf(owner); type != null; type = typeOf(parentOf(type))) {
            for (FieldModel field : type.fields()) {
                if (field.fieldName().equalsString(name)) {
                    return field;
                }
            }
        }
        return null;
    }

    Site ofRead(FieldModel field) {
        return add(new Site(all.size(), Site.Kind.FIELD, ownerOf(field), field.fieldName().stringValue(),
            field.fieldType().stringValue(), false));
    }

    Site ofWrite(FieldModel field) {
        return add(new Site(all.size(), Site.Kind.FIELD, ownerOf(field), field.fieldName().stringValue(), "V", true));
    }

    /** Null for other calls. The object of the call is its receiver, or the one argument of a static method. */
    Site ofCall(InvokeInstruction call) {
        String owner = call.owner().asInternalName();
        String name = call.name().stringValue();
        Site.Kind kind = null;
        if (owner.equals("kraftbed/jvm/threads/Monitors")) {
            kind = name.equals("enter") ? Site.Kind.MONITOR : name.startsWith("notify") ? Site.Kind.SIGNAL : null;
            name = name.replace("notifyOne", "notify").replace("notifyEach", "notifyAll");
        } else if (call.opcode() == Opcode.INVOKESTATIC || name.matches("<init>|getClass|hashCode")) {
            return null;
        } else if (name.equals("wait") && call.type().stringValue().matches("\\((JI?)?\\)V")) {
            kind = Site.Kind.SIGNAL;
        } else if (owner.equals("java/lang/invoke/VarHandle") || owner.matches("java/.*FieldUpdater")
            || owner.equals("sun/misc/Unsafe") && ATOMIC.matcher(name).matches()) {
            kind = call.type().stringValue().matches("\\([L\\[].*") ? Site.Kind.HANDLE : Site.Kind.CALL;
        } else if (SHARED_TYPE.matcher(implementerOf(call)).matches()) {
            kind = Site.Kind.CALL;
        }
        String result = call.typeSymbol().returnType().descriptorString();
        return kind == null ? null
            : add(new Site(all.size(), kind, owner, name, result, !READS.matcher(name).matches()));
    }

    /** Whether the value of this field may be the object of a call, or a monitor. */
    boolean mayNameObject(FieldModel field) {
        String name = field.fieldType().stringValue().replaceAll("^L|;$", "");
        if (name.equals("java/lang/Object")) {
            return true;
        }
        while (typeOf(name) instanceof ClassModel type) {
            name = parentOf(type);
        }
        return SHARED_TYPE.matcher(name).matches();
    }

    static String ownerOf(FieldModel field) {
        return field.parent().orElseThrow().thisClass().asInternalName();
    }

    /** A class of the program may inherit the method from a class of the JDK. */
    private String implementerOf(InvokeInstruction call) {
        String name = call.owner().asInternalName();
        while (typeOf(name) instanceof ClassModel type && type.methods().stream().noneMatch(it ->
            it.methodName().equalsString(call.name().stringValue())
                && it.methodType().equalsString(call.type().stringValue()))) {
            name = parentOf(type);
        }
        return name;
    }

    private Site add(Site site) {
        all.add(site);
        return site;
    }

    private ClassModel typeOf(String name) {
        if (!types.containsKey(name)) {
            types.put(name, Optional.ofNullable(ProgramClasses.read(name + ".class")).map(ClassFile.of()::parse));
        }
        return types.get(name).orElse(null);
    }

    private static String parentOf(ClassModel type) {
        return type.superclass().map(ClassEntry::asInternalName).orElse("");
    }
}
