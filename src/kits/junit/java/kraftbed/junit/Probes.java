package kraftbed.junit;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_void;
import static java.lang.constant.ConstantDescs.MTD_void;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.FieldModel;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.attribute.CodeAttribute;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LookupSwitchInstruction;
import java.lang.classfile.instruction.TableSwitchInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodType;
import java.lang.reflect.AccessFlag;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Adds calls of {@link Probed} around each {@link Site} of one method that the JVM kit has rewritten.
 *
 * <p>Only the JVM of an {@link Observer} gets them, while it loads the classes. So they cost a sweep nothing.
 */
final class Probes implements CodeTransform {
    /** The libraries for assertions, mocks and logs, except for the class that records and lists a mock's calls. */
    private static final Pattern UNOBSERVED = Pattern.compile("(net/bytebuddy|ch/qos/logback|org/(junit|opentest4j"
        + "|assertj|hamcrest|awaitility|mockito|objenesis|jacoco|slf4j|apache/log4j|apache/logging|testng)"
        + "|junit/framework)/.*(?<!/InvocationContainerImpl)");
    private static final ClassDesc PROBED = ClassDesc.of("kraftbed.junit.Probed");
    private static final ClassDesc SIM = ClassDesc.of("kraftbed.jvm.threads.Sim");
    /** The kit's methods that read and write a static field have the field's name with this ending. */
    private static final String ADDED = "$kit";

    private final Sites sites;
    private final String owner;
    private final boolean isConstructor;
    /** The first local variable that the method does not use. */
    private final int free;
    private Label start;

    private Probes(Sites sites, MethodModel method, CodeAttribute code) {
        this.sites = sites;
        owner = method.parent().orElseThrow().thisClass().asInternalName();
        isConstructor = method.methodName().equalsString("<init>");
        free = code.maxLocals();
    }

    static byte[] addTo(byte[] bytes, Sites sites) {
        ClassFile files = ClassFile.of(ClassFile.StackMapsOption.DROP_STACK_MAPS);
        ClassModel type = files.parse(bytes);
        if (UNOBSERVED.matcher(type.thisClass().asInternalName()).matches()) {
            return bytes;
        }
        try {
            findTargets(type);
            return files.transformClass(type, (copy, element) -> {
                if (element instanceof MethodModel method && method.code().orElse(null) instanceof CodeAttribute code
                    && !method.methodName().stringValue().endsWith(ADDED)
                    && !method.methodName().equalsString("<clinit>")) {
                    copy.transformMethod(method, MethodTransform.transformingCode(new Probes(sites, method, code)));
                } else {
                    copy.with(element);
                }
            });
        } catch (IllegalArgumentException e) {
            // A generated method may fit into the JVM's 64 KiB only without probes.
            return bytes;
        }
    }

    /** Without stack maps, the JDK's parser has no label at the target of a jump until it is asked for that target. */
    static void findTargets(ClassModel type) {
        type.methods().forEach(method -> method.code().ifPresent(code -> code.forEach(element -> {
            switch (element) {
                case BranchInstruction jump -> jump.target();
                case TableSwitchInstruction table -> List.of(table.defaultTarget(), table.cases());
                case LookupSwitchInstruction table -> List.of(table.defaultTarget(), table.cases());
                default -> { }
            }
        })));
    }

    @Override
    public void atStart(CodeBuilder code) {
        start = code.newBoundLabel();
    }

    @Override
    public void accept(CodeBuilder code, CodeElement element) {
        if (element instanceof FieldInstruction access) {
            field(code, access, sites.declarationOf(access.owner().asInternalName(), access.name().stringValue()),
                access.opcode() == Opcode.PUTFIELD || access.opcode() == Opcode.PUTSTATIC);
        } else if (!(element instanceof InvokeInstruction call)) {
            code.with(element);
        } else if (call.opcode() == Opcode.INVOKESTATIC && call.name().stringValue().endsWith(ADDED)) {
            field(code, call, sites.declarationOf(call.owner().asInternalName(),
                call.name().stringValue().replace(ADDED, "")), call.typeSymbol().parameterCount() > 0);
        } else if (call.name().equalsString("caught") && call.owner().asSymbol().equals(SIM)) {
            noteException(code);
        } else if (sites.ofCall(call) instanceof Site site) {
            call(code, call, site);
        } else {
            code.with(element);
        }
    }

    /** A class that Mockito changes is verified, and may then have no handler around the call of {@code super}. */
    @Override
    public void atEnd(CodeBuilder code) {
        if (!isConstructor) {
            Label end = code.newBoundLabel();
            noteException(code).athrow().exceptionCatchAll(start, end, end);
        }
    }

    private static CodeBuilder noteException(CodeBuilder code) {
        return code.invokestatic(SIM, "caught", MTD_void).dup()
            .invokestatic(PROBED, "caught", MethodTypeDesc.of(CD_void, CD_Object));
    }

    private void field(CodeBuilder code, CodeElement access, FieldModel field, boolean isWrite) {
        // No other thread knows an object that is being constructed.
        if (field == null || isWrite && isConstructor && !field.flags().has(AccessFlag.STATIC)
            && Sites.ownerOf(field).equals(owner)) {
            code.with(access);
        } else if (field.flags().has(AccessFlag.FINAL) || field.flags().has(AccessFlag.SYNTHETIC)) {
            code.with(access);
            if (!isWrite && sites.mayNameObject(field)) {
                code.dup().loadConstant(sites.ofRead(field).number())
                    .invokestatic(PROBED, "loaded", MethodTypeDesc.of(CD_void, CD_Object, CD_int));
            }
        } else if (isWrite) {
            TypeKind kind = TypeKind.from(field.fieldTypeSymbol());
            Site site = sites.ofWrite(field);
            copyObject(begin(code, site).storeLocal(kind, free), field).loadLocal(kind, free);
            end(noteField(code, field, site).loadLocal(kind, free).with(access));
        } else {
            Site site = sites.ofRead(field);
            copyObject(begin(code, site), field).with(access);
            boolean isNarrow = TypeKind.from(field.fieldTypeSymbol()).slotSize() == 1;
            end(noteField(isNarrow ? code.dup_x1() : code.dup2_x1(), field, site));
        }
    }

    private static CodeBuilder begin(CodeBuilder code, Site site) {
        return code.loadConstant(site.number()).invokestatic(PROBED, "begins", MethodTypeDesc.of(CD_void, CD_int));
    }

    private static void end(CodeBuilder code) {
        code.invokestatic(PROBED, "ends", MTD_void);
    }

    /** A constant stands for the object of a static field. */
    private static CodeBuilder copyObject(CodeBuilder code, FieldModel field) {
        return field.flags().has(AccessFlag.STATIC) ? code.loadConstant(Sites.ownerOf(field)) : code.dup();
    }

    private static CodeBuilder noteField(CodeBuilder code, FieldModel field, Site site) {
        return box(code, field.fieldTypeSymbol()).loadConstant(site.number())
            .invokestatic(PROBED, "accessed", MethodTypeDesc.of(CD_void, CD_Object, CD_Object, CD_int));
    }

    private void call(CodeBuilder code, InvokeInstruction call, Site site) {
        List<ClassDesc> types = call.opcode() == Opcode.INVOKESTATIC ? List.of() : call.typeSymbol().parameterList();
        begin(code, site);
        for (int i = types.size() - 1; i >= 0; i--) {
            code.storeLocal(TypeKind.from(types.get(i)), slotOf(i));
        }
        code.dup().loadConstant(types.size()).anewarray(CD_Object);
        for (int i = 0; i < types.size(); i++) {
            box(code.dup().loadConstant(i).loadLocal(TypeKind.from(types.get(i)), slotOf(i)), types.get(i)).aastore();
        }
        code.loadConstant(site.number())
            .invokestatic(PROBED, "calls", MethodTypeDesc.of(CD_Object, CD_Object, CD_Object.arrayType(), CD_int))
            .astore(free);
        for (int i = 0; i < types.size(); i++) {
            code.loadLocal(TypeKind.from(types.get(i)), slotOf(i));
        }
        code.with(call);
        ClassDesc result = call.typeSymbol().returnType();
        switch (TypeKind.from(result).slotSize()) {
            case 0 -> code.aconst_null();
            case 1 -> box(code.dup(), result);
            default -> box(code.dup2(), result);
        }
        end(code.aload(free).invokestatic(PROBED, "returned", MethodTypeDesc.of(CD_void, CD_Object, CD_Object)));
    }

    private int slotOf(int argument) {
        return free + 1 + 2 * argument;
    }

    private static CodeBuilder box(CodeBuilder code, ClassDesc type) {
        if (!type.isPrimitive()) {
            return code;
        }
        ClassDesc boxed = MethodType.methodType(Class.forPrimitiveName(type.displayName())).wrap().returnType()
            .describeConstable().orElseThrow();
        return code.invokestatic(boxed, "valueOf", MethodTypeDesc.of(boxed, type));
    }
}
