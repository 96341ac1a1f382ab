package kraftbed.build;

import static java.lang.constant.ConstantDescs.CD_CallSite;
import static java.lang.constant.ConstantDescs.CD_Enum;
import static java.lang.constant.ConstantDescs.CD_MethodHandle;

import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.DynamicCallSiteDesc;
import java.lang.constant.MethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.function.Consumer;

/** Leads the instructions of one class to the running process's static fields, and to its state of enum constants. */
final class StaticUses {
    private static final ClassDesc ENUM_STATE = Bytecode.runtime("classes.EnumState");
    private static final MethodTypeDesc MAPS_CONSTANT = MethodTypeDesc.of(CD_Enum, CD_Enum);
    private static final DirectMethodHandleDesc LINK = ConstantDescs.ofCallsiteBootstrap(
        Bytecode.runtime("classes.ReflectionHooks"), "link", CD_CallSite, CD_MethodHandle);

    private final Classes classes;
    private final ClassModel user;

    StaticUses(Classes classes, ClassModel user) {
        this.classes = classes;
        this.user = user;
    }

    /** Null if the instruction stays. */
    Consumer<CodeBuilder> replacement(MethodModel method, CodeElement element) {
        return switch (element) {
            case FieldInstruction access -> ofField(access);
            case InvokeInstruction call when call.name().equalsString("<init>") -> ofConstructor(method, call);
            default -> null;
        };
    }

    private Consumer<CodeBuilder> ofField(FieldInstruction access) {
        boolean isStatic = access.opcode() == Opcode.GETSTATIC || access.opcode() == Opcode.PUTSTATIC;
        if (!isStatic && !classes.isIncomplete() && !isEnumWithState(access.owner())) {
            return null;
        }
        if (!(classes.declarationOf(access) instanceof FieldModel field)) {
            return classes.isIncomplete() ? code -> link(code, access) : null;
        }
        ClassModel owner = field.parent().orElseThrow();
        if (!isStatic) {
            return isEnumWithState(owner.thisClass()) ? code -> accessState(code, access) : null;
        }
        if (!classes.hasOwnStatics(Bytecode.nameOf(owner)) || !OwnStatics.isVariable(field)) {
            return null;
        }
        String accessor = access.name() + Bytecode.ADDED;
        MethodTypeDesc type = handleOf(access).invocationType();
        if (!owner.flags().has(AccessFlag.INTERFACE)) {
            return code -> code.invokestatic(access.owner().asSymbol(), accessor, type);
        }
        // The static methods of an interface are not inherited, and the interface may be private to its package.
        return owner.flags().has(AccessFlag.PUBLIC) || owner.thisClass().equals(access.owner())
            ? code -> code.invokestatic(owner.thisClass().asSymbol(), accessor, type, true)
            : code -> link(code, access);
    }

    /** The code never sees the object that it constructs for an enum, but the constant that all processes share. */
    private Consumer<CodeBuilder> ofConstructor(MethodModel method, InvokeInstruction call) {
        String target = call.owner().asInternalName();
        if (method.methodName().equalsString("<init>") && isEnumWithState(user.thisClass())
            && (target.equals(Bytecode.parentOf(user)) || target.equals(Bytecode.nameOf(user)))) {
            return code -> map(code.with(call).aload(0), "constantOf", user.thisClass()).astore(0);
        }
        // A constant with a body has a class of its own, whose constructor takes the name and the ordinal.
        boolean isUnknownBody = classes.isIncomplete() && isEnumWithState(user.thisClass())
            && Bytecode.isInitializer(method) && target.startsWith(Bytecode.nameOf(user) + "$")
            && call.type().stringValue().startsWith("(Ljava/lang/String;I");
        return isUnknownBody || isEnumWithState(call.owner())
            ? code -> map(code.with(call), "constantOf", call.owner()) : null;
    }

    private boolean isEnumWithState(ClassEntry name) {
        return classes.type(name.asInternalName()) instanceof ClassModel type && type.flags().has(AccessFlag.ENUM)
            && classes.hasOwnStatics(name.asInternalName());
    }

    private static void accessState(CodeBuilder code, FieldInstruction access) {
        if (access.opcode() == Opcode.GETFIELD) {
            map(code, "of", access.owner());
        } else if (TypeKind.from(access.typeSymbol()).slotSize() == 1) {
            map(code.swap(), "of", access.owner()).swap();
        } else {
            map(code.dup2_x1().pop2(), "of", access.owner()).dup_x2().pop();
        }
        code.with(access);
    }

    private static CodeBuilder map(CodeBuilder code, String function, ClassEntry type) {
        return code.invokestatic(ENUM_STATE, function, MAPS_CONSTANT).checkcast(type);
    }

    /** The JVM resolves the field, and the runtime gives its handle the right target. */
    private static void link(CodeBuilder code, FieldInstruction access) {
        DirectMethodHandleDesc handle = handleOf(access);
        code.invokedynamic(DynamicCallSiteDesc.of(LINK, "field", handle.invocationType(), handle));
    }

    private static DirectMethodHandleDesc handleOf(FieldInstruction access) {
        DirectMethodHandleDesc.Kind kind = switch (access.opcode()) {
            case GETSTATIC -> DirectMethodHandleDesc.Kind.STATIC_GETTER;
            case PUTSTATIC -> DirectMethodHandleDesc.Kind.STATIC_SETTER;
            case GETFIELD -> DirectMethodHandleDesc.Kind.GETTER;
            default -> DirectMethodHandleDesc.Kind.SETTER;
        };
        return MethodHandleDesc.ofField(
            kind, access.owner().asSymbol(), access.name().stringValue(), access.typeSymbol());
    }
}
