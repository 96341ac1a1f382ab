package kraftbed.build;

import java.lang.classfile.CodeElement;
import java.lang.classfile.FieldModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.reflect.AccessFlag;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The differences of a build for JUnit tests, also those of an application. Classes have their internal names.
 *
 * @param folders the project's own classes, whose threads also switch at plain fields and at calls of collections
 */
record TestRules(List<Path> folders) {
    /** Mockito changes the JVM's classes for good, so all runs share its statics, as they share those of the JDK. */
    private static final Pattern SHARED = Pattern.compile("(org/mockito|net/bytebuddy|org/objenesis)/.*");
    private static final Pattern WITHOUT_POINTS = Pattern.compile(SHARED
        + "|(junit|groovy|org/(testng|spockframework|codehaus/groovy|apache/groovy))/.*"
        + "|(kraftbed|org/(junit|opentest4j|assertj|rocksdb|slf4j|apache/log4j|apache/logging)|ch/qos/logback)/.*");
    private static final Pattern COLLECTIONS = Pattern.compile("java/util/\\w*(Map|List|Set|Queue|Deque|Collection"
        + "|Iterator|Vector|Hashtable)|java/lang/StringBuffer");

    boolean isShared(String name) {
        return SHARED.matcher(name).matches();
    }

    boolean hasPoints(String name) {
        return !WITHOUT_POINTS.matcher(name).matches();
    }

    boolean isOwn(String name) {
        return folders.stream().anyMatch(folder -> Files.exists(folder.resolve(name + ".class")));
    }

    /** The further scheduling points of the project's own classes. JaCoCo's counters are synthetic. */
    static boolean isPlainAccess(Classes classes, CodeElement element) {
        return switch (element) {
            case FieldInstruction access -> classes.declarationOf(access) instanceof FieldModel field
                && !field.flags().has(AccessFlag.FINAL) && !field.flags().has(AccessFlag.SYNTHETIC);
            case InvokeInstruction call ->
                (call.opcode() == Opcode.INVOKEINTERFACE || call.opcode() == Opcode.INVOKEVIRTUAL)
                    && COLLECTIONS.matcher(call.owner().asInternalName()).matches();
            default -> false;
        };
    }
}
