package kraftbed.build;

import static java.lang.constant.ConstantDescs.CD_boolean;

import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.MethodModel;
import java.lang.constant.MethodTypeDesc;

/** The method with which the JVM begins a real thread. Under a debugger, the runtime takes over there. */
final class ThreadEntry {
    private ThreadEntry() { }

    /** The superclasses may be unknown, so each class with a superclass counts as a thread. */
    static boolean isPossible(MethodModel method) {
        return method.methodName().equalsString("run") && method.methodType().equalsString("()V")
            && !Bytecode.has(method, ClassFile.ACC_STATIC) && (Bytecode.ownerOf(method).equals("java/lang/Thread")
                || !Bytecode.parentOf(method.parent().orElseThrow()).equals("java/lang/Object"));
    }

    /** Call it before any other change, because the added code may return. */
    static void adapt(MethodModel method, MethodCopy copy) {
        if (isPossible(method)) {
            copy.before(code -> code.invokestatic(Bytecode.SIM, "takesOver", MethodTypeDesc.of(CD_boolean))
                .ifThen(CodeBuilder::return_));
        }
    }
}
