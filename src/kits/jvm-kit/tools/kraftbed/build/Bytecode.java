package kraftbed.build;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_boolean;
import static java.lang.constant.ConstantDescs.CD_void;

import java.lang.classfile.Annotation;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.FieldModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.MethodHandleEntry;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.DynamicCallSiteDesc;
import java.lang.constant.MethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.Optional;
import java.util.function.Predicate;

/** What the changes of the JDK and of a server's classes have in common. */
final class Bytecode {
    /** Stack maps would need all classes of the server. The JVM runs without verification instead. */
    static final ClassFile FILES = ClassFile.of(ClassFile.StackMapsOption.DROP_STACK_MAPS);
    static final ClassDesc SIM = runtime("threads.Sim");
    static final ClassDesc MONITORS = runtime("threads.Monitors");
    static final MethodTypeDesc TAKES_OBJECT = MethodTypeDesc.of(CD_void, CD_Object);
    /** The end of the names of the members that the build adds. */
    static final String ADDED = "$kit";

    private Bytecode() { }

    /** For example {@code threads.Sim}. */
    static ClassDesc runtime(String name) {
        return ClassDesc.of("kraftbed.jvm." + name);
    }

    static String nameOf(ClassModel type) {
        return type.thisClass().asInternalName();
    }

    /** With its class, and without its type. */
    static String nameOf(MemberRefEntry member) {
        return member.owner().asInternalName() + "." + member.name();
    }

    static String ownerOf(MethodModel method) {
        return nameOf(method.parent().orElseThrow());
    }

    /** Empty for {@code Object}. */
    static String parentOf(ClassModel type) {
        return type.superclass().map(ClassEntry::asInternalName).orElse("");
    }

    static Optional<MethodModel> initializerOf(ClassModel type) {
        return type.methods().reversed().stream().filter(Bytecode::isInitializer).findFirst();
    }

    static boolean isInitializer(MethodModel method) {
        return method.methodName().equalsString("<clinit>");
    }

    static boolean isStatic(FieldModel field) {
        return (field.flags().flagsMask() & ClassFile.ACC_STATIC) != 0;
    }

    /** Writes the question whether the running thread is simulated. */
    static CodeBuilder isOn(CodeBuilder code) {
        return code.invokestatic(SIM, "isOn", MethodTypeDesc.of(CD_boolean));
    }

    /** Writes a call of the wrapper of a native method. */
    static void callWrapper(CodeBuilder code, InvokeInstruction call) {
        code.invoke(call.opcode(), call.owner().asSymbol(), call.name() + ADDED, call.typeSymbol(), false);
    }

    static boolean has(MethodModel method, int flag) {
        return (method.flags().flagsMask() & flag) != 0;
    }

    static Optional<Annotation> annotation(MethodModel method, String descriptor) {
        return method.findAttribute(Attributes.runtimeVisibleAnnotations()).stream()
            .flatMap(all -> all.annotations().stream()).filter(it -> it.className().equalsString(descriptor)).findAny();
    }

    static String key(String owner, MethodModel method) {
        return owner + "." + method.methodName() + method.methodType();
    }

    static String key(MemberRefEntry member) {
        return member.owner().asInternalName() + "." + member.name() + member.type();
    }

    /** False for most instructions, which no rewrite needs to look at. */
    static boolean mayChange(CodeElement element) {
        return element instanceof Instruction instruction && switch (instruction.opcode().kind()) {
            case FIELD_ACCESS, INVOKE, INVOKE_DYNAMIC, MONITOR, RETURN -> true;
            default -> false;
        };
    }

    /** Whether the method has an instruction that {@link #mayChange} and is meant. */
    static boolean hasInstruction(MethodModel method, Predicate<CodeElement> isMeant) {
        boolean[] isFound = {false};
        // A stream or an iterator would first make a list of all instructions.
        method.code().ifPresent(code -> code.forEach(it ->
            isFound[0] = isFound[0] || mayChange(it) && isMeant.test(it)));
        return isFound[0];
    }

    /** Whether this is a reference to such a method, as in {@code System::nanoTime}. */
    static boolean refersTo(InvokeDynamicInstruction site, Predicate<MemberRefEntry> isMeant) {
        return site.invokedynamic().bootstrap().arguments().stream()
            .anyMatch(it -> it instanceof MethodHandleEntry handle && isMeant.test(handle.reference()));
    }

    /** The same reference to the wrapper of its native method. */
    static DynamicCallSiteDesc withWrapper(InvokeDynamicInstruction site) {
        ConstantDesc[] arguments = site.bootstrapArgs().stream().map(it -> it instanceof DirectMethodHandleDesc handle
            ? MethodHandleDesc.of(handle.kind(), handle.owner(), handle.methodName() + ADDED, handle.lookupDescriptor())
            : it).toArray(ConstantDesc[]::new);
        return DynamicCallSiteDesc.of(site.bootstrapMethod(), site.name().stringValue(), site.typeSymbol(), arguments);
    }

    /** The method of {@code Monitors} that replaces an instruction, or null. */
    static String monitorCall(CodeElement element) {
        if (element instanceof MonitorInstruction monitor) {
            return monitor.opcode() == Opcode.MONITORENTER ? "enter" : "exit";
        }
        if (!(element instanceof InvokeInstruction call)) {
            return null;
        }
        if (call.name().equalsString("holdsLock") && call.owner().name().equalsString("java/lang/Thread")) {
            return "holdsLock";
        }
        if (call.opcode() == Opcode.INVOKESTATIC || !call.type().equalsString("()V")) {
            return null;
        }
        return call.name().equalsString("notify") ? "notifyOne" : call.name().equalsString("notifyAll") ? "notifyEach"
            : null;
    }

    /** Writes an instruction, or the call that simulates it. */
    static void simulateMonitor(CodeBuilder code, CodeElement element) {
        switch (monitorCall(element)) {
            case null -> code.with(element);
            case "holdsLock" -> code.invokestatic(MONITORS, "holdsLock", ((InvokeInstruction) element).typeSymbol());
            case String name -> code.invokestatic(MONITORS, name, TAKES_OBJECT);
        }
    }
}
