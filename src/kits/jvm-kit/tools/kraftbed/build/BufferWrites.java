package kraftbed.build;

import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_void;
import static java.lang.constant.ConstantDescs.MTD_void;

import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.MethodModel;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.List;
import java.util.Set;

/** Lets the JDK's byte buffers tell {@code kraftbed.jvm.files.Mappings} of their writes. */
final class BufferWrites {
    static final Set<String> CLASSES = Set.of("java/nio/ByteBuffer", "java/nio/DirectByteBuffer");
    private static final ClassDesc MAPPINGS = Bytecode.runtime("files.Mappings");
    private static final MethodTypeDesc GIVES_INT = MethodTypeDesc.of(CD_int);

    private BufferWrites() { }

    static void adapt(ClassDesc buffer, MethodModel method, MethodCopy copy) {
        copy.before(code -> tellMappings(code, buffer, method));
        String writers = buffer.displayName().equals("ByteBuffer") ? "put(Array|Buffer)" : "put.*|compact";
        if (method.methodName().stringValue().matches(writers)) {
            copy.after(code -> code.invokestatic(MAPPINGS, "afterChange", MTD_void));
        }
    }

    /** Writes the call that says which bytes a method of a buffer may change, if it changes any. */
    private static void tellMappings(CodeBuilder code, ClassDesc buffer, MethodModel method) {
        ClassDesc anyBuffer = ClassDesc.of("java.nio.Buffer");
        String name = method.methodName().stringValue();
        List<ClassDesc> parameters = method.methodTypeSymbol().parameterList();
        boolean isDirect = buffer.displayName().equals("DirectByteBuffer");
        if (isDirect && name.matches("as(?!ReadOnly).*Buffer")) {
            code.aload(0).invokestatic(MAPPINGS, "beforeView", MethodTypeDesc.of(CD_void, anyBuffer));
            return;
        }
        if (name.matches("put(Array|Buffer)")) {
            code.aload(0).iload(1).iload(4);
        } else if (isDirect && name.equals("compact")) {
            code.aload(0).iconst_0().aload(0).invokevirtual(buffer, "capacity", GIVES_INT);
        } else if (isDirect && name.startsWith("put") && Bytecode.has(method, ClassFile.ACC_PUBLIC)) {
            // A put of one value has an index before it, or uses the position.
            if (parameters.size() == 2) {
                code.aload(0).iload(1);
            } else {
                code.aload(0).dup().invokevirtual(buffer, "position", GIVES_INT);
            }
            code.loadConstant(Long.BYTES);
        } else {
            return;
        }
        code.invokestatic(MAPPINGS, "beforeChange", MethodTypeDesc.of(CD_void, anyBuffer, CD_int, CD_int));
    }
}
