package kraftbed.build;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_void;

import java.io.IOException;
import java.lang.classfile.Annotation;
import java.lang.classfile.AnnotationElement;
import java.lang.classfile.AnnotationValue;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.TypeKind;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The methods of the kit's runtime that are annotated with {@code Hook} or {@code FieldHook}. */
final class Hooks {
    /** By the class and name of the JDK's field. */
    final Map<String, Hook> ofFields = new HashMap<>();
    /** By the class of the JDK's method, and then by {@link Bytecode#key}. */
    private final Map<String, Map<String, Hook>> ofMethods = new HashMap<>();

    /** As {@code kraftbed.jvm.jdk.Hook.Runs}. */
    enum Runs { INSTEAD, BEFORE, AFTER }

    /** {@code condition} is null if there is none. */
    record Hook(ClassDesc owner, MethodModel method, Runs runs, MethodModel condition, int from, boolean isAlways) {
        void call(CodeBuilder code) {
            code.invokestatic(owner, method.methodName().stringValue(), method.methodTypeSymbol());
        }

        void atEntry(CodeBuilder code, MethodModel target) {
            if (runs != Runs.AFTER) {
                callIfDue(code, target);
            }
        }

        /** The target's result is on the stack. */
        void atReturn(CodeBuilder code, MethodModel target) {
            if (runs == Runs.AFTER) {
                callIfDue(code, target);
            }
        }

        private void callIfDue(CodeBuilder code, MethodModel target) {
            ClassDesc result = target.methodTypeSymbol().returnType();
            Label skip = code.newLabel();
            if (!isAlways) {
                Bytecode.isOn(code).ifeq(skip);
            }
            if (condition != null) {
                load(code, target, from, from + condition.methodTypeSymbol().parameterCount());
                code.invokestatic(owner, condition.methodName().stringValue(), condition.methodTypeSymbol()).ifeq(skip);
            }
            load(code, target, 0, taken().size());
            call(code);
            if (runs != Runs.BEFORE && !result.equals(method.methodTypeSymbol().returnType())) {
                code.checkcast(result);
            }
            if (runs == Runs.INSTEAD) {
                code.return_(TypeKind.from(result));
            }
            code.labelBinding(skip);
        }

        /** The parameters that the hook shares with its target. */
        private List<ClassDesc> taken() {
            MethodTypeDesc type = method.methodTypeSymbol();
            boolean takesResult = runs == Runs.AFTER && !type.returnType().equals(CD_void);
            return type.parameterList().subList(takesResult ? 1 : 0, type.parameterCount());
        }

        private boolean fits(MethodModel target) {
            List<ClassDesc> own = taken();
            List<ClassDesc> given = parameters(target);
            ClassDesc result = runs == Runs.BEFORE ? CD_void : target.methodTypeSymbol().returnType();
            return TypeKind.from(result) == TypeKind.from(method.methodTypeSymbol().returnType())
                && own.size() <= given.size() && IntStream.range(0, own.size()).allMatch(i ->
                    own.get(i).equals(given.get(i)) || own.get(i).equals(CD_Object) && !given.get(i).isPrimitive());
        }
    }

    Hooks(Path runtime, Jdk jdk) throws IOException {
        try (Stream<Path> files = Files.walk(runtime.resolve("kraftbed/jvm"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                ClassModel type = Bytecode.FILES.parse(file);
                for (MethodModel method : type.methods()) {
                    for (var annotations : method.findAttributes(Attributes.runtimeInvisibleAnnotations())) {
                        add(type, method, annotations.annotations().getFirst(), jdk);
                    }
                }
            }
        }
    }

    /** Null if this method of the JDK has no hook. */
    Hook of(MethodModel method) {
        String owner = Bytecode.ownerOf(method);
        return ofMethods.containsKey(owner) ? ofMethods.get(owner).get(Bytecode.key(owner, method)) : null;
    }

    /** With the receiver. */
    static List<ClassDesc> parameters(MethodModel method) {
        List<ClassDesc> parameters = new ArrayList<>(method.methodTypeSymbol().parameterList());
        if (!Bytecode.has(method, ClassFile.ACC_STATIC)) {
            parameters.addFirst(method.parent().orElseThrow().thisClass().asSymbol());
        }
        return parameters;
    }

    static void load(CodeBuilder code, MethodModel method, int from, int to) {
        List<ClassDesc> parameters = parameters(method);
        for (int i = 0, slot = 0; i < to; slot += TypeKind.from(parameters.get(i++)).slotSize()) {
            if (i >= from) {
                code.loadLocal(TypeKind.from(parameters.get(i)), slot);
            }
        }
    }

    private void add(ClassModel type, MethodModel method, Annotation annotation, Jdk jdk) {
        Map<String, AnnotationValue> values = new HashMap<>();
        for (AnnotationElement element : annotation.elements()) {
            values.put(element.name().stringValue(), element.value());
        }
        MethodModel condition = values.get("when") instanceof AnnotationValue.OfString name ? type.methods().stream()
            .filter(it -> it.methodName().equalsString(name.stringValue())).findFirst().orElseThrow() : null;
        int from = values.get("from") instanceof AnnotationValue.OfInt number ? number.intValue() : 0;
        Runs runs = values.get("runs") instanceof AnnotationValue.OfEnum name
            ? Runs.valueOf(name.constantName().stringValue()) : Runs.INSTEAD;
        Hook hook = new Hook(type.thisClass().asSymbol(), method, runs, condition, from, values.containsKey("always"));
        for (AnnotationValue value : ((AnnotationValue.OfArray) values.get("value")).values()) {
            String target = ((AnnotationValue.OfString) value).stringValue();
            if (annotation.classSymbol().displayName().equals("FieldHook")) {
                jdk.checkField(target);
                ofFields.put(target, hook);
                continue;
            }
            MethodModel shortest = jdk.methods(target).filter(hook::fits)
                .min(Comparator.comparing(it -> parameters(it).size())).orElseThrow(() -> Jdk.lacks(target));
            String owner = Bytecode.ownerOf(shortest);
            Map<String, Hook> ofOwner = ofMethods.computeIfAbsent(owner, _ -> new HashMap<>());
            if (ofOwner.put(Bytecode.key(owner, shortest), hook) != null) {
                throw new IllegalStateException(target + " has two hooks");
            }
        }
    }
}
