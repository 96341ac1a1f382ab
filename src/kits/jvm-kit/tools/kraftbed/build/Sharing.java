package kraftbed.build;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.ConstantDynamicEntry;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.classfile.instruction.NewMultiArrayInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.NewPrimitiveArrayInstruction;
import java.lang.classfile.instruction.NewReferenceArrayInstruction;
import java.lang.classfile.instruction.ThrowInstruction;
import java.lang.reflect.AccessFlag;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Decides which classes all processes may share, which saves their initializers at each start.
 *
 * <p>A class is shared only with a proof: its static fields are final, and each instruction that its initializer can
 * reach makes or reads an immutable value. Such an initializer has no effect, and always the same result.
 */
final class Sharing {
    /** Methods of the JDK and the kit that give an immutable value, and do not call their arguments. */
    private static final Pattern PURE = Pattern.compile("java/lang/(Object|Enum|Record)\\.<init>.*"
        + "|java/lang/Class\\.(desiredAssertionStatus|getName|getSimpleName).*"
        + "|java/lang/(Boolean|Byte|Short|Character|Integer|Long|Float|Double)\\.valueOf.*"
        + "|java/lang/Math\\.(min|max|abs).*|java/util/(List\\.of|Collections\\.empty|Optional\\w*\\.(empty|of)).*"
        + "|java/util/regex/Pattern\\.compile.*|java/util/concurrent/TimeUnit\\.to.*"
        + "|java/time/Duration\\.of\\w+\\(J\\).*|\\[.*\\.clone.*|kraftbed/kit/(Always|Sometimes)\\.<init>.*");
    private static final Pattern CONSTANTS = Pattern.compile("java/lang/(Boolean|Byte|Short|Character|Integer|Long"
        + "|Float|Double|Void)|java/nio/charset/StandardCharsets|java/util/concurrent/TimeUnit|java/time/Duration");

    private final Classes classes;
    private final Map<ClassModel, Boolean> isProven = new IdentityHashMap<>();
    private final Map<String, Boolean> isShared = new HashMap<>();

    Sharing(Classes classes) {
        this.classes = classes;
    }

    boolean isShared(String name) {
        return isShared.computeIfAbsent(name, _ -> classes.initializedWith(name).stream().allMatch(this::isProven));
    }

    /** Initializers that use each other stay unproven, because their results depend on their order. */
    private boolean isProven(ClassModel type) {
        if (isProven.putIfAbsent(type, false) == null) {
            boolean isOfJdk = Jdk.moduleOf(Bytecode.nameOf(type)) != null;
            isProven.put(type, !OwnStatics.hasState(type) || !isOfJdk && new Proof(type).holds());
        }
        return isProven.get(type);
    }

    /** The proof for one class. */
    private final class Proof {
        private final ClassModel subject;
        private final Set<MethodModel> visited = Collections.newSetFromMap(new IdentityHashMap<>());

        Proof(ClassModel subject) {
            this.subject = subject;
        }

        boolean holds() {
            return subject.fields().stream().filter(Bytecode::isStatic).allMatch(this::isFixed)
                && mayUse(subject.thisClass()) && Bytecode.initializerOf(subject).map(this::isPure).orElse(true);
        }

        /** The compiler's own arrays, for {@code values} and {@code switch}, are never written again. */
        private boolean isFixed(FieldModel field) {
            return field.flags().has(AccessFlag.FINAL)
                && (!field.fieldTypeSymbol().isArray() || field.flags().has(AccessFlag.SYNTHETIC)
                    && Bytecode.isStatic(field));
        }

        private boolean mayUse(ClassEntry type) {
            return classes.initializedWith(type.asInternalName()).stream()
                .allMatch(it -> it == subject || isProven(it));
        }

        private boolean isPure(MethodModel method) {
            return !visited.add(method) || !Bytecode.has(method, ClassFile.ACC_SYNCHRONIZED)
                && method.code().map(code -> code.elementStream().allMatch(this::isPure)).orElse(false);
        }

        private boolean isPure(CodeElement element) {
            return switch (element) {
                case InvokeInstruction call -> isPureCall(call);
                case FieldInstruction access -> classes.declarationOf(access) instanceof FieldModel field
                    ? isFixed(field) && mayUse(field.parent().orElseThrow().thisClass())
                    : CONSTANTS.matcher(access.owner().asInternalName()).matches();
                // The call of the constructor decides about a class of the JDK.
                case NewObjectInstruction made -> classes.ancestry(made.className().asInternalName()).stream()
                    .flatMap(type -> type.fields().stream()).allMatch(it -> Bytecode.isStatic(it) || isFixed(it));
                case NewReferenceArrayInstruction made ->
                    subject.flags().has(AccessFlag.ENUM) && made.componentType().equals(subject.thisClass());
                case NewPrimitiveArrayInstruction _ -> subject.flags().has(AccessFlag.SYNTHETIC);
                case InvokeDynamicInstruction site -> site.typeSymbol().parameterCount() == 0
                    && site.bootstrapMethod().owner().displayName().equals("LambdaMetafactory");
                case ConstantInstruction.LoadConstantInstruction constant ->
                    !(constant.constantEntry() instanceof ConstantDynamicEntry);
                case MonitorInstruction _, NewMultiArrayInstruction _, ThrowInstruction _ -> false;
                default -> true;
            };
        }

        private boolean isPureCall(InvokeInstruction call) {
            List<ClassModel> owners = classes.ancestry(call.owner().asInternalName());
            if (owners.isEmpty()) {
                return PURE.matcher(Bytecode.key(call.method())).matches();
            }
            if (owners.getFirst().flags().has(AccessFlag.ENUM) && call.name().equalsString("ordinal")
                && call.type().equalsString("()I")) {
                return true;
            }
            boolean hasOneTarget = call.opcode() == Opcode.INVOKESTATIC || call.opcode() == Opcode.INVOKESPECIAL
                || owners.getFirst().flags().has(AccessFlag.FINAL);
            return hasOneTarget && mayUse(call.owner()) && owners.stream().flatMap(type -> type.methods().stream())
                .filter(it -> it.methodName().equals(call.name()) && it.methodType().equals(call.type()))
                .findFirst().map(this::isPure).orElse(false);
        }
    }
}
