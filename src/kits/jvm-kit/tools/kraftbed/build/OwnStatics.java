package kraftbed.build;

import static java.lang.constant.ConstantDescs.CD_Class;
import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_void;
import static java.lang.constant.ConstantDescs.MTD_void;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.TypeKind;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The members of a class whose statics each process has for itself.
 *
 * <p>The statics are an array in {@code StaticFields}, in which a primitive value is an array of one. Each field gets a
 * method that reads it, and one that writes it. The initializer becomes an ordinary method, which each process calls at
 * its first use of the class. The initializer that the JVM runs only gives the class its number.
 */
final class OwnStatics {
    private static final String INITIALIZER = "initialize" + Bytecode.ADDED;
    private static final String NUMBER = "number" + Bytecode.ADDED;
    private static final ClassDesc STATICS = Bytecode.runtime("classes.Statics");
    private static final int FLAGS = ClassFile.ACC_PUBLIC | ClassFile.ACC_STATIC | ClassFile.ACC_SYNTHETIC;

    private final ClassModel type;
    private final ClassDesc self;
    private final List<FieldModel> fields;
    /** The other classes whose initializers run first. */
    private final List<ClassModel> earlier;
    private final boolean hasInitializer;

    OwnStatics(Classes classes, ClassModel type) {
        this.type = type;
        self = type.thisClass().asSymbol();
        fields = type.fields().stream().filter(Bytecode::isStatic).toList();
        String name = Bytecode.nameOf(type);
        earlier = classes.initializedWith(name).stream().filter(it -> !Bytecode.nameOf(it).equals(name)
            && Bytecode.initializerOf(it).isPresent() && classes.hasOwnStatics(Bytecode.nameOf(it))).toList();
        hasInitializer = Bytecode.initializerOf(type).isPresent();
    }

    static boolean hasState(ClassModel type) {
        return Bytecode.initializerOf(type).isPresent() || type.fields().stream().anyMatch(OwnStatics::isVariable);
    }

    /** Whether the field is static, and no constant of the compiler. */
    static boolean isVariable(FieldModel field) {
        return Bytecode.isStatic(field)
            && !(field.flags().has(AccessFlag.FINAL) && field.findAttribute(Attributes.constantValue()).isPresent());
    }

    /** Whether {@link #adapt} changes the method. Only its own class can name the body of a lambda. */
    boolean changes(MethodModel method) {
        boolean isEntrance = method.methodName().equalsString("<init>") || Bytecode.has(method, ClassFile.ACC_STATIC)
            && !(Bytecode.has(method, ClassFile.ACC_SYNTHETIC) && Bytecode.has(method, ClassFile.ACC_PRIVATE));
        return isEntrance && (hasInitializer || !earlier.isEmpty());
    }

    /** Lets a constructor or a static method initialize the class first, as the JVM would. */
    void adapt(MethodModel method, MethodCopy copy) {
        if (Bytecode.isInitializer(method)) {
            copy.named(INITIALIZER, FLAGS).before(this::assignConstants);
        } else if (changes(method)) {
            copy.before(code -> loadAll(code).pop());
        }
    }

    void addMembers(ClassBuilder copy) {
        copy.withField(NUMBER, CD_int, FLAGS | ClassFile.ACC_FINAL);
        copy.withMethodBody("<clinit>", MTD_void, ClassFile.ACC_STATIC, this::register);
        if (!hasInitializer) {
            copy.withMethodBody(INITIALIZER, MTD_void, FLAGS, code -> assignConstants(code).return_());
        }
        for (int i = 0; i < fields.size(); i++) {
            if (isVariable(fields.get(i))) {
                addAccessors(copy, fields.get(i), i);
            }
        }
    }

    private void register(CodeBuilder code) {
        String kinds = fields.stream().map(it -> isVariable(it) ? it.fieldType().stringValue().substring(0, 1) : "V")
            .collect(Collectors.joining());
        int constants = (int) fields.stream().filter(it -> it.flags().has(AccessFlag.ENUM)).count();
        String interfaces = earlier.stream().filter(it -> it.flags().has(AccessFlag.INTERFACE))
            .map(it -> Bytecode.nameOf(it).replace('/', '.')).collect(Collectors.joining(";"));
        code.loadConstant(self).loadConstant(kinds).loadConstant(constants).loadConstant(interfaces)
            .invokestatic(Bytecode.runtime("classes.OwnClass"), "register",
                MethodTypeDesc.of(CD_int, CD_Class, CD_String, CD_int, CD_String))
            .putstatic(self, NUMBER, CD_int);
        if (type.methods().stream().anyMatch(method -> Bytecode.has(method, ClassFile.ACC_NATIVE))) {
            code.loadConstant(self)
                .invokestatic(Bytecode.runtime("classes.NativeCode"), "prepare", MethodTypeDesc.of(CD_void, CD_Class));
        }
        code.return_();
    }

    /** Kotlin gives a field that is not final its first value by an attribute. */
    private CodeBuilder assignConstants(CodeBuilder code) {
        for (FieldModel field : fields) {
            field.findAttribute(Attributes.constantValue()).filter(_ -> isVariable(field)).ifPresent(value -> code
                .loadConstant(value.constant().constantValue()).invokestatic(
                    self, field.fieldName() + Bytecode.ADDED, MethodTypeDesc.of(CD_void, field.fieldTypeSymbol())));
        }
        return code;
    }

    private CodeBuilder loadAll(CodeBuilder code) {
        return code.getstatic(self, NUMBER, CD_int)
            .invokestatic(STATICS, "of", MethodTypeDesc.of(CD_Object.arrayType(), CD_int));
    }

    private void addAccessors(ClassBuilder copy, FieldModel field, int index) {
        ClassDesc value = field.fieldTypeSymbol();
        TypeKind kind = TypeKind.from(value);
        String name = field.fieldName() + Bytecode.ADDED;
        copy.withMethodBody(name, MethodTypeDesc.of(value), FLAGS, code -> {
            loadAll(code).loadConstant(index).aaload();
            if (value.isPrimitive()) {
                code.checkcast(value.arrayType()).iconst_0().arrayLoad(kind);
            } else {
                code.checkcast(value);
            }
            code.return_(kind);
        });
        copy.withMethodBody(name, MethodTypeDesc.of(CD_void, value), FLAGS, code -> {
            loadAll(code).loadConstant(index);
            if (value.isPrimitive()) {
                code.aaload().checkcast(value.arrayType()).iconst_0();
            }
            code.loadLocal(kind, 0).arrayStore(kind).return_();
        });
    }
}
