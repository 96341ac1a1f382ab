package kraftbed.build;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_long;
import static java.lang.constant.ConstantDescs.CD_void;
import static java.lang.constant.ConstantDescs.MTD_void;

import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.constantpool.NameAndTypeEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The added code that hides a limit of the kit from a test, or reports that the test has met the limit. */
final class TestCode {
    private static final ClassDesc HASHES = Bytecode.runtime("system.Hashes");
    private static final ClassDesc LIMIT = Bytecode.runtime("threads.Limit");
    /** The methods that meet a limit, by the name of the runtime's {@code Limit}. */
    private static final Map<String, Pattern> LIMITED = Map.of(
        "COMPUTING_TIME", Pattern.compile("java/lang/System\\.(nanoTime|currentTimeMillis)|java/time/\\w+\\.now"),
        "COUNTERS", Pattern.compile("java/lang/Runtime\\.(free|total)Memory|(java/lang|com/sun)/management/\\w+\\.get"
            + "\\w*(Cpu|User|Usage|Used|Collection|Load|Allocated|Open|Total|Peak|Blocked|Waited|Locked|Input)\\w*"),
        "LOG_LEVELS", Pattern.compile("org/slf4j/Logger\\.is(Debug|Info|Warn|Error)Enabled"),
        "LOOPBACK", Pattern.compile("java/io/\\w+\\.(available|ready)|java/nio/channels/(?!File|Async)[\\w$]+"
            + "\\.(read|accept|selectNow|finishConnect)"),
        "MODULES", Pattern.compile("java/lang/(Class\\.getModule|ModuleLayer\\.boot)"));

    private TestCode() { }

    /** Whether {@link #write} adds code to this call in a method of the project's own classes. */
    static boolean surrounds(MethodModel caller, InvokeInstruction call) {
        return constructs(call) || readsHash(caller, call) || limitOf(call).isPresent();
    }

    static void write(CodeBuilder code, MethodModel caller, InvokeInstruction call, Runnable writeCall) {
        if (limitOf(call).orElse(null) instanceof String limit) {
            writeLimited(code, limit, Bytecode.key(Bytecode.ownerOf(caller), caller), call, writeCall);
            return;
        }
        code.dup();
        writeCall.run();
        if (constructs(call)) {
            code.invokestatic(HASHES, "assign", Bytecode.TAKES_OBJECT);
        } else {
            code.invokestatic(HASHES, "afterRead", MethodTypeDesc.of(CD_int, CD_Object, CD_int));
        }
    }

    /** The runtime gets the result of a counter or of a log level, because a run that avoids the limit changes it. */
    private static void writeLimited(CodeBuilder code, String limit, String subject, InvokeInstruction call,
        Runnable writeCall) {
        TypeKind result = TypeKind.from(call.typeSymbol().returnType());
        if (!limit.equals("LOG_LEVELS") && !(limit.equals("COUNTERS") && result == TypeKind.LONG)) {
            code.getstatic(LIMIT, limit, LIMIT).loadConstant(subject)
                .invokevirtual(LIMIT, "meet", MethodTypeDesc.of(CD_void, CD_String));
            writeCall.run();
            return;
        }
        writeCall.run();
        code.conversion(result.asLoadable(), TypeKind.LONG).getstatic(LIMIT, limit, LIMIT).dup_x2().pop()
            .loadConstant(subject).invokevirtual(LIMIT, "meetWith", MethodTypeDesc.of(CD_long, CD_long, CD_String))
            .conversion(TypeKind.LONG, result.asLoadable());
    }

    /** Whether a method uses the hash of {@code this}. Hibernate 6 tells the parameters of a query apart that way. */
    static boolean usesOwnHash(ClassModel type) {
        for (PoolEntry entry : type.constantPool()) {
            if (entry instanceof NameAndTypeEntry called
                && (called.name().equalsString("hashCode") || called.name().equalsString("identityHashCode"))) {
                return type.methods().stream().anyMatch(TestCode::usesOwnHash);
            }
        }
        return false;
    }

    private static boolean usesOwnHash(MethodModel method) {
        boolean isThisOnTop = false;
        for (CodeElement element : method.code().map(CodeModel::elementList).orElse(List.of())) {
            if (isThisOnTop && element instanceof InvokeInstruction call && readsHash(method, call)) {
                return !Bytecode.has(method, ClassFile.ACC_STATIC);
            }
            isThisOnTop = element instanceof Instruction it ? it.opcode() == Opcode.ALOAD_0 : isThisOnTop;
        }
        return false;
    }

    /** The code for the end of a constructor of a class that {@link #usesOwnHash}. */
    static void assignHash(CodeBuilder code) {
        code.aload(0).invokestatic(HASHES, "assignDistinct", Bytecode.TAKES_OBJECT);
    }

    /** Adds the methods from which the runtime's {@code OriginalMembers} learns what the build has changed. */
    static void addNotes(ClassBuilder copy, ClassModel type) {
        type.methods().stream().filter(it -> Bytecode.has(it, ClassFile.ACC_SYNCHRONIZED))
            .forEach(it -> addNote(copy, it.methodName() + "$synchronized", it.methodTypeSymbol()));
        if (OwnStatics.hasState(type) && Bytecode.initializerOf(type).isEmpty()) {
            addNote(copy, "$noInit", MTD_void);
        }
    }

    private static void addNote(ClassBuilder copy, String name, MethodTypeDesc type) {
        int flags = ClassFile.ACC_PUBLIC | ClassFile.ACC_STATIC | ClassFile.ACC_SYNTHETIC;
        copy.withMethodBody(name + Bytecode.ADDED, type, flags, code -> code.aconst_null().athrow());
    }

    /** Only without arguments is the new object on top of the stack. That includes the constructor of Object. */
    private static boolean constructs(InvokeInstruction call) {
        return call.name().equalsString("<init>") && call.type().equalsString("()V");
    }

    /** Equal hashes do no harm as a part of another hash, or of a description. */
    private static boolean readsHash(MethodModel caller, InvokeInstruction call) {
        return (call.name().equalsString("hashCode") && call.type().equalsString("()I")
            || Bytecode.nameOf(call.method()).equals("java/lang/System.identityHashCode"))
            && !caller.methodName().stringValue().matches("hash(Code)?|toString");
    }

    private static Optional<String> limitOf(InvokeInstruction call) {
        String name = Bytecode.nameOf(call.method());
        return LIMITED.keySet().stream().filter(limit -> LIMITED.get(limit).matcher(name).matches()).findAny();
    }
}
