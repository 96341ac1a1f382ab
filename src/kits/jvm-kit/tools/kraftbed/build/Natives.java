package kraftbed.build;

import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_void;

import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The wrappers of the JDK's native methods, which are its only ways to the real machine.
 *
 * <p>A native method has no body for a hook, so its callers call a wrapper. Each native method has one, unless {@link
 * JdkRules} lists it as harmless. Without a hook, the wrapper leaves the run undecided.
 */
final class Natives {
    /** By {@link Bytecode#key}. */
    final Map<String, MethodModel> wrapped = new TreeMap<>();
    private final Set<String> names = new HashSet<>();
    private final Jdk jdk;
    private final Hooks hooks;

    Natives(Jdk jdk, Hooks hooks) {
        this.jdk = jdk;
        this.hooks = hooks;
        jdk.byModule.keySet().stream().flatMap(jdk::classesOf).forEach(type -> {
            String owner = Bytecode.nameOf(type);
            for (MethodModel method : type.methods()) {
                if (Bytecode.has(method, ClassFile.ACC_NATIVE)
                    && (hooks.of(method) != null || !JdkRules.isHarmless(owner, method))) {
                    wrapped.put(Bytecode.key(owner, method), method);
                    names.add(method.methodName().stringValue());
                }
            }
        });
    }

    /** The wrapped method that a call means, or null. The call may name a class that inherits it. */
    MethodModel targetOf(MemberRefEntry call) {
        if (!names.contains(call.name().stringValue())) {
            return null;
        }
        return jdk.ancestry(call.owner().asInternalName()).stream().flatMap(type -> type.methods().stream())
            .filter(it -> it.methodName().equals(call.name()) && it.methodType().equals(call.type())).findFirst()
            .filter(this::isWrapped).orElse(null);
    }

    boolean isWrapped(MethodModel method) {
        return Bytecode.has(method, ClassFile.ACC_NATIVE)
            && wrapped.containsKey(Bytecode.key(Bytecode.ownerOf(method), method));
    }

    /** A call through an interface would miss the wrapper, so a counter that an interface declares is replaced. */
    void addTo(ClassBuilder type, MethodModel method) {
        String owner = Bytecode.ownerOf(method);
        boolean isStatic = Bytecode.has(method, ClassFile.ACC_STATIC);
        Hooks.Hook hook = hooks.of(method);
        if (JdkRules.isCounter(owner) && !isStatic && Bytecode.has(method, ClassFile.ACC_PUBLIC)) {
            type.withMethodBody(method.methodName(), method.methodType(), ClassFile.ACC_PUBLIC, code -> {
                if (hook != null) {
                    hook.atEntry(code, method);
                }
                returnZero(code, method);
            });
        } else {
            type.with(method);
        }
        int flags = ClassFile.ACC_SYNTHETIC | method.flags().flagsMask()
            & (ClassFile.ACC_STATIC | ClassFile.ACC_PUBLIC | ClassFile.ACC_PROTECTED | ClassFile.ACC_PRIVATE);
        type.withMethodBody(method.methodName() + Bytecode.ADDED, method.methodTypeSymbol(), flags, code -> {
            if (hook != null) {
                hook.atEntry(code, method);
            } else if (JdkRules.isCounter(owner)) {
                Bytecode.isOn(code).ifThen(simulated -> returnZero(simulated, method));
            } else {
                code.loadConstant(owner.replace('/', '.') + "." + method.methodName()).invokestatic(
                    Bytecode.runtime("threads.Unsupported"), "ifSimulated", MethodTypeDesc.of(CD_void, CD_String));
            }
            Hooks.load(code, method, 0, Hooks.parameters(method).size());
            code.invoke(isStatic ? Opcode.INVOKESTATIC : Opcode.INVOKEVIRTUAL, ClassDesc.ofInternalName(owner),
                method.methodName().stringValue(), method.methodTypeSymbol(), false);
            if (hook != null) {
                hook.atReturn(code, method);
            }
            code.return_(TypeKind.from(method.methodTypeSymbol().returnType()));
        });
    }

    private static void returnZero(CodeBuilder code, MethodModel method) {
        TypeKind result = TypeKind.from(method.methodTypeSymbol().returnType());
        switch (result) {
            case VOID -> code.return_();
            case REFERENCE -> code.aconst_null().areturn();
            default -> code.iconst_0().conversion(TypeKind.INT, result).return_(result);
        }
    }
}
