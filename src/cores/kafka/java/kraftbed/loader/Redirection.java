package kraftbed.loader;

import kraftbed.disk.FileCalls;

import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.Remapper;
import org.objectweb.asm.commons.SimpleRemapper;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Rewrites the methods of one of Kafka's classes, and changes none of their logic:
 *
 * <ul>
 * <li>A call that reaches a real file becomes a call of the method of the same name in {@link FileCalls}, with the
 *     receiver as its first argument. If there is no such method, the call fails and names itself.
 * <li>The four classes of {@link #TYPES} are replaced wherever they are named.
 * <li>The largest size of an index goes through {@link FileCalls#indexBytes}.
 * </ul>
 */
final class Redirection extends MethodVisitor {
    private static final String CALLS = Type.getInternalName(FileCalls.class);
    private static final Set<String> REPLACEMENTS = Arrays.stream(FileCalls.class.getMethods())
        .map(method -> method.getName() + Type.getMethodDescriptor(method)).collect(Collectors.toSet());
    private static final String MAPPING = "java/nio/MappedByteBuffer";
    private static final Remapper TYPES = new SimpleRemapper(Map.of(
        "java/io/RandomAccessFile", "kraftbed/disk/RandomFile",
        "java/io/FileOutputStream", "kraftbed/disk/FileOutput",
        "java/io/FileDescriptor", "kraftbed/disk/Descriptor",
        MAPPING, "java/nio/ByteBuffer"));
    /** The methods of File that only compute with its name. */
    private static final Set<String> ON_NAMES = Set.of("<init>", "compareTo", "equals", "getAbsoluteFile",
        "getAbsolutePath", "getName", "getParent", "getParentFile", "getPath", "hashCode", "isAbsolute", "toPath",
        "toString", "toURI");

    private Redirection(MethodVisitor next) {
        super(Opcodes.ASM9, next);
    }

    static byte[] rewrite(byte[] code) {
        String names = new String(code, StandardCharsets.ISO_8859_1);
        if (!names.contains("/File") && !names.contains(MAPPING) && !names.contains("maxIndexSize"))
            return code;
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        new ClassReader(code).accept(new ClassVisitor(Opcodes.ASM9, new ClassRemapper(writer, TYPES)) {
            @Override public MethodVisitor visitMethod(int access, String name, String type, String generic,
                String[] exceptions) {
                return new Redirection(super.visitMethod(access, name, type, generic, exceptions));
            }
        }, 0);
        return writer.toByteArray();
    }

    @Override public void visitMethodInsn(int opcode, String owner, String name, String type, boolean isInterface) {
        String ours = redirect(owner, name, opcode == Opcodes.INVOKESTATIC ? type : withReceiver(owner, type));
        if (ours == null)
            super.visitMethodInsn(opcode, owner, name, type, isInterface);
        else
            super.visitMethodInsn(Opcodes.INVOKESTATIC, CALLS, name, ours, false);
    }

    /** A method reference, such as {@code File::isFile}, is an argument of this instruction. */
    @Override public void visitInvokeDynamicInsn(String name, String type, Handle factory, Object... arguments) {
        Object[] redirected = Arrays.stream(arguments).map(it -> it instanceof Handle call ? redirect(call) : it)
            .toArray();
        super.visitInvokeDynamicInsn(name, type, factory, redirected);
    }

    @Override public void visitFieldInsn(int opcode, String owner, String name, String type) {
        super.visitFieldInsn(opcode, owner, name, type);
        if (opcode == Opcodes.GETFIELD && owner.endsWith("/LogConfig") && name.equals("maxIndexSize"))
            super.visitMethodInsn(Opcodes.INVOKESTATIC, CALLS, "indexBytes", "(I)I", false);
    }

    private Handle redirect(Handle call) {
        if (call.getTag() < Opcodes.H_INVOKEVIRTUAL)
            return call;
        boolean isStatic = call.getTag() == Opcodes.H_INVOKESTATIC;
        String type = isStatic ? call.getDesc() : withReceiver(call.getOwner(), call.getDesc());
        String ours = redirect(call.getOwner(), call.getName(), type);
        return ours == null ? call : new Handle(Opcodes.H_INVOKESTATIC, CALLS, call.getName(), ours, false);
    }

    /** The type of our method for a call, or null if the call stays. A refusal precedes one that must not happen. */
    private String redirect(String owner, String name, String type) {
        if (!reachesFile(owner, name))
            return null;
        if (REPLACEMENTS.contains(name + TYPES.mapMethodDesc(type)))
            return type;
        super.visitLdcInsn(owner.replace('/', '.') + "." + name + type);
        super.visitMethodInsn(Opcodes.INVOKESTATIC, CALLS, "refuse", "(Ljava/lang/String;)V", false);
        return null;
    }

    private static boolean reachesFile(String owner, String name) {
        return switch (owner) {
            case "java/io/File" -> !ON_NAMES.contains(name);
            case "java/nio/file/Files", "java/nio/channels/AsynchronousFileChannel" -> true;
            case "java/io/FileInputStream", "java/io/FileReader", "java/io/FileWriter" -> name.equals("<init>");
            case "java/nio/file/Path" -> name.equals("toRealPath") || name.equals("register");
            case "java/nio/channels/FileChannel" -> name.equals("open") || name.equals("map");
            case MAPPING -> name.equals("force") || name.startsWith("put");
            default -> owner.endsWith("/ByteBufferUnmapper") && name.equals("unmap");
        };
    }

    private static String withReceiver(String owner, String type) {
        return "(L" + owner + ";" + type.substring(1);
    }
}
