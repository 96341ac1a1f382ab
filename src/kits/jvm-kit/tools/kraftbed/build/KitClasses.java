package kraftbed.build;

import static java.lang.constant.ConstantDescs.CD_Class;
import static java.lang.constant.ConstantDescs.CD_String;

import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.constant.MethodTypeDesc;

/** Each rewritten class calls the kit. A class loader that isolates its classes must neither hide nor copy the kit. */
final class KitClasses {
    private KitClasses() { }

    static boolean mayBeAskedOf(MethodModel method) {
        return method.methodName().equalsString("loadClass") && !Bytecode.has(method, ClassFile.ACC_STATIC)
            && method.methodType().stringValue().matches("\\(Ljava/lang/String;Z?\\)Ljava/lang/Class;");
    }

    /** Returns from {@code loadClass} if the wanted class belongs to the kit's runtime. */
    static void answer(CodeBuilder code) {
        code.aload(1)
            .invokestatic(Bytecode.runtime("classes.Definitions"), "ofKit", MethodTypeDesc.of(CD_Class, CD_String))
            .dup().ifThen(Opcode.IFNONNULL, CodeBuilder::areturn).pop();
    }
}
