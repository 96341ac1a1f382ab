package kraftbed.build;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_void;

import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** The JDK's defaults, such as the time zone. Each process has its own value in the runtime's {@code JdkStatics}. */
final class ProcessFields {
    private static final ClassDesc VALUES = Bytecode.runtime("classes.JdkStatics");

    /** By class and name. */
    private final Map<String, Integer> numbers = new HashMap<>();

    ProcessFields(Jdk jdk) {
        JdkRules.PROCESS_FIELDS.forEach(jdk::checkField);
        JdkRules.PROCESS_FIELDS.forEach(field -> numbers.put(field, numbers.size()));
        jdk.classesOf("java.base")
            .filter(type -> Bytecode.nameOf(type).startsWith("java") && type.flags().has(AccessFlag.PUBLIC))
            .flatMap(type -> type.methods().stream()).filter(ProcessFields::isSetter)
            .flatMap(setter -> setter.code().stream()).flatMap(CodeModel::elementStream).forEach(element -> {
                if (element instanceof FieldInstruction access && access.opcode() == Opcode.PUTSTATIC) {
                    numbers.putIfAbsent(Bytecode.nameOf(access.field()), numbers.size());
                }
            });
    }

    private static boolean isSetter(MethodModel method) {
        return Bytecode.has(method, ClassFile.ACC_STATIC) && Bytecode.has(method, ClassFile.ACC_PUBLIC)
            && method.methodName().stringValue().startsWith("set");
    }

    Set<String> names() {
        return numbers.keySet();
    }

    /** Writes an access that reaches the real field only in a real thread. The field is an object or a boolean. */
    void access(CodeBuilder code, FieldInstruction access) {
        int number = numbers.get(Bytecode.nameOf(access.field()));
        ClassDesc value = access.typeSymbol().isPrimitive() ? access.typeSymbol() : CD_Object;
        Bytecode.isOn(code).ifThenElse(own -> {
            if (access.opcode() == Opcode.PUTSTATIC) {
                own.loadConstant(number).invokestatic(VALUES, "put", MethodTypeDesc.of(CD_void, value, CD_int));
                return;
            }
            own.with(access).loadConstant(number).invokestatic(VALUES, "get", MethodTypeDesc.of(value, value, CD_int));
            if (!value.isPrimitive()) {
                own.checkcast(access.typeSymbol());
            }
        }, real -> real.with(access));
    }
}
