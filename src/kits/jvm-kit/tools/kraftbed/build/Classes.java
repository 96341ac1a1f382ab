package kraftbed.build;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.List;

/** The classes that a rewrite knows, by their internal names. */
interface Classes {
    /** Null for an unknown class. */
    ClassModel type(String name);

    /** Whether each process initializes the class, and has its own copy of the static fields. */
    boolean hasOwnStatics(String name);

    /** Whether an unknown class outside the JDK may have its own statics, so that only the running JVM can tell. */
    default boolean isIncomplete() {
        return false;
    }

    /** Null if an unknown class declares the field. */
    default FieldModel declarationOf(FieldInstruction access) {
        return declarationOf(access, access.owner());
    }

    private FieldModel declarationOf(FieldInstruction access, ClassEntry owner) {
        ClassModel type = type(owner.asInternalName());
        if (type == null) {
            return null;
        }
        for (FieldModel field : type.fields()) {
            if (field.fieldName().equalsString(access.name().stringValue())) {
                return field;
            }
        }
        for (ClassEntry implemented : type.interfaces()) {
            if (declarationOf(access, implemented) instanceof FieldModel field) {
                return field;
            }
        }
        return type.superclass().map(parent -> declarationOf(access, parent)).orElse(null);
    }

    /** The class and its superclasses, as far as they are known. */
    default List<ClassModel> ancestry(String name) {
        List<ClassModel> found = new ArrayList<>();
        for (ClassModel type = type(name); type != null; type = type(Bytecode.parentOf(type))) {
            found.add(type);
        }
        return found;
    }

    /** The known classes that the first use of this class initializes, in the order of JVMS 5.5. */
    default List<ClassModel> initializedWith(String name) {
        List<ClassModel> found = new ArrayList<>();
        for (ClassModel type : ancestry(name).reversed()) {
            if (!type.flags().has(AccessFlag.INTERFACE)) {
                addInterfaces(type, found);
            }
            found.add(type);
        }
        return found;
    }

    /** Only an interface with default methods counts. */
    private void addInterfaces(ClassModel type, List<ClassModel> found) {
        for (ClassEntry name : type.interfaces()) {
            if (type(name.asInternalName()) instanceof ClassModel implemented && !found.contains(implemented)) {
                addInterfaces(implemented, found);
                if (implemented.methods().stream()
                    .anyMatch(it -> !Bytecode.has(it, ClassFile.ACC_STATIC | ClassFile.ACC_ABSTRACT))) {
                    found.add(implemented);
                }
            }
        }
    }
}
