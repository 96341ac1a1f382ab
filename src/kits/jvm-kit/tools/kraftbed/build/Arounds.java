package kraftbed.build;

import static java.lang.constant.ConstantDescs.CD_MethodHandle;
import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_void;

import java.lang.classfile.Annotation;
import java.lang.classfile.AnnotationElement;
import java.lang.classfile.AnnotationValue;
import java.lang.classfile.Attribute;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.TypeKind;
import java.lang.classfile.attribute.StackMapTableAttribute;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodType;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Lets the methods that an adapter has marked with {@code Around} run in place of the server's.
 *
 * <p>The server's code moves to a private overload with one more parameter, so stack traces keep its name and lines.
 */
final class Arounds {
    private static final ClassDesc INVOCATION = ClassDesc.of("kraftbed.kit.Invocation");
    private static final MethodTypeDesc OF_MARKED = MethodTypeDesc.of(CD_Object, INVOCATION);
    private static final MethodTypeDesc OF_BRIDGE = MethodTypeDesc.of(CD_Object, CD_Object, CD_Object.arrayType());
    private static final int HIDDEN = ClassFile.ACC_PRIVATE | ClassFile.ACC_SYNTHETIC;

    /** The marked methods, by the internal name of the server's class and by the name of its method. */
    private final Map<String, Map<String, MethodModel>> marked = new TreeMap<>();

    Arounds(Stream<MethodModel> ofAdapter, Map<String, ClassModel> types) {
        ofAdapter.forEach(method -> Bytecode.annotation(method, "Lkraftbed/kit/Around;")
            .ifPresent(annotation -> add(method, annotation, types)));
    }

    /** The internal names of the classes that must change. */
    Set<String> classes() {
        return marked.keySet();
    }

    byte[] rewrite(ClassModel type) {
        Map<String, MethodModel> byName = marked.get(Bytecode.nameOf(type));
        return Bytecode.FILES.transformClass(type, (copy, element) -> {
            if (element instanceof MethodModel method && canWrap(method)
                && byName.get(method.methodName().stringValue()) instanceof MethodModel around) {
                addWrapper(copy, method, around, addOriginal(copy, type, method));
            } else {
                copy.with(element);
            }
        });
    }

    private void add(MethodModel around, Annotation annotation, Map<String, ClassModel> types) {
        if (!Bytecode.has(around, ClassFile.ACC_STATIC) || !around.methodTypeSymbol().equals(OF_MARKED)) {
            throw new Build.Refusal(around.methodName() + " is marked with Around; expected a static method that takes"
                + " an Invocation and returns an Object");
        }
        List<String> targets = new ArrayList<>();
        boolean fits = false;
        for (AnnotationElement element : annotation.elements()) {
            if (element.value() instanceof AnnotationValue.OfArray names) {
                names.values().forEach(name -> targets.add(((AnnotationValue.OfString) name).stringValue()));
            }
            fits |= element.value() instanceof AnnotationValue.OfBoolean isOptional && isOptional.booleanValue();
        }
        for (String target : targets) {
            String owner = target.replaceFirst("\\.[^.]*$", "").replace('.', '/');
            String name = target.substring(target.lastIndexOf('.') + 1);
            if (types.containsKey(owner) && types.get(owner).methods().stream()
                .anyMatch(method -> canWrap(method) && method.methodName().equalsString(name))) {
                fits = true;
                if (marked.computeIfAbsent(owner, _ -> new HashMap<>()).put(name, around) != null) {
                    throw new Build.Refusal("two methods are marked with Around for " + target + "; expected one");
                }
            }
        }
        if (!fits) {
            throw new Build.Refusal(around.methodName() + " is marked with Around, but the class path has none of the"
                + " instance methods " + targets);
        }
    }

    private static boolean canWrap(MethodModel method) {
        return method.code().isPresent() && !Bytecode.has(method, ClassFile.ACC_STATIC | ClassFile.ACC_BRIDGE)
            && !method.methodName().equalsString(ConstantDescs.INIT_NAME);
    }

    /** Adds the overload, and returns the handle of a bridge that calls it with an array of arguments. */
    private static MethodHandleDesc addOriginal(ClassBuilder copy, ClassModel type, MethodModel method) {
        ClassDesc owner = type.thisClass().asSymbol();
        boolean isInterface = type.flags().has(AccessFlag.INTERFACE);
        String name = method.methodName().stringValue();
        MethodTypeDesc own = method.methodTypeSymbol();
        MethodTypeDesc longer = own.insertParameterTypes(own.parameterCount(), INVOCATION);
        copy.withMethodBody(name, longer, HIDDEN | method.flags().flagsMask() & ClassFile.ACC_SYNCHRONIZED, code -> {
            CodeModel original = method.code().orElseThrow();
            original.forEach(code);
            // The next rewrite finds the targets of jumps by the stack maps.
            original.findAttribute(Attributes.stackMapTable())
                .ifPresent(maps -> code.with(StackMapTableAttribute.of(maps.entries())));
        });
        String bridge = "proceed" + type.methods().indexOf(method) + Bytecode.ADDED;
        copy.withMethodBody(bridge, OF_BRIDGE, HIDDEN | ClassFile.ACC_STATIC, code -> {
            code.aload(0).checkcast(owner);
            for (int i = 0; i < own.parameterCount(); i++) {
                unbox(code.aload(1).loadConstant(i).aaload(), own.parameterType(i));
            }
            box(code.aconst_null().invokespecial(owner, name, longer, isInterface), own.returnType()).areturn();
        });
        var kind = isInterface ? DirectMethodHandleDesc.Kind.INTERFACE_STATIC : DirectMethodHandleDesc.Kind.STATIC;
        return MethodHandleDesc.ofMethod(kind, owner, bridge, OF_BRIDGE);
    }

    private static void addWrapper(ClassBuilder copy, MethodModel method, MethodModel around, MethodHandleDesc bridge) {
        MethodTypeDesc own = method.methodTypeSymbol();
        int flags = method.flags().flagsMask() & ~ClassFile.ACC_SYNCHRONIZED;
        copy.withMethod(method.methodName(), method.methodType(), flags, wrapper -> {
            method.elementStream().filter(it -> it instanceof Attribute && !(it instanceof CodeModel)).forEach(wrapper);
            wrapper.withCode(code -> {
                code.new_(INVOCATION).dup().ldc(bridge).aload(0);
                code.loadConstant(own.parameterCount()).anewarray(CD_Object);
                for (int i = 0; i < own.parameterCount(); i++) {
                    code.dup().loadConstant(i).loadLocal(TypeKind.from(own.parameterType(i)), code.parameterSlot(i));
                    box(code, own.parameterType(i)).aastore();
                }
                code.invokespecial(INVOCATION, ConstantDescs.INIT_NAME,
                    OF_BRIDGE.changeReturnType(CD_void).insertParameterTypes(0, CD_MethodHandle));
                ClassDesc adapter = around.parent().orElseThrow().thisClass().asSymbol();
                code.invokestatic(adapter, around.methodName().stringValue(), OF_MARKED);
                unbox(code, own.returnType()).return_(TypeKind.from(own.returnType()));
            });
        });
    }

    private static CodeBuilder box(CodeBuilder code, ClassDesc type) {
        return type.equals(CD_void) ? code.aconst_null() : !type.isPrimitive() ? code
            : code.invokestatic(boxOf(type), "valueOf", MethodTypeDesc.of(boxOf(type), type));
    }

    private static CodeBuilder unbox(CodeBuilder code, ClassDesc type) {
        return type.equals(CD_void) ? code.pop() : !type.isPrimitive() ? code.checkcast(type) : code
            .checkcast(boxOf(type)).invokevirtual(boxOf(type), type.displayName() + "Value", MethodTypeDesc.of(type));
    }

    private static ClassDesc boxOf(ClassDesc primitive) {
        Class<?> box = MethodType.methodType(Class.forPrimitiveName(primitive.displayName())).wrap().returnType();
        return ClassDesc.of(box.getName());
    }
}
