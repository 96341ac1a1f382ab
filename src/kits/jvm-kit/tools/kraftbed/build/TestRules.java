package kraftbed.build;

import java.io.IOException;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.FieldModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.reflect.AccessFlag;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.zip.ZipFile;

/**
 * The differences of a build for JUnit tests, also those of an application. Classes have their internal names.
 *
 * @param folders the project's own classes, whose threads also switch at plain fields and at calls of collections
 * @param ofJars the files of the jars that the user has added to those classes
 */
record TestRules(List<Path> folders, Set<String> ofJars) {
    /** Mockito changes the JVM's classes for good, so all runs share its statics, as they share those of the JDK. */
    private static final Pattern SHARED = Pattern.compile("(org/mockito|net/bytebuddy|org/objenesis)/.*");
    private static final Pattern WITHOUT_POINTS = Pattern.compile(SHARED
        + "|(junit|groovy|org/(testng|spockframework|codehaus/groovy|apache/groovy))/.*"
        + "|(kraftbed|org/(junit|opentest4j|assertj|rocksdb|slf4j|apache/log4j|apache/logging)|ch/qos/logback)/.*");
    private static final Pattern COLLECTIONS = Pattern.compile("java/util/\\w*(Map|List|Set|Queue|Deque|Collection"
        + "|Iterator|Vector|Hashtable)|java/lang/StringBuffer");

    /** The entries are folders and jars. */
    static TestRules of(List<Path> entries) throws IOException {
        Set<String> ofJars = new HashSet<>();
        for (Path entry : entries.stream().filter(Files::isRegularFile).toList()) {
            try (ZipFile jar = new ZipFile(entry.toFile())) {
                jar.stream().forEach(file -> ofJars.add(file.getName()));
            }
        }
        return new TestRules(entries.stream().filter(Files::isDirectory).toList(), ofJars);
    }

    boolean isShared(String name) {
        return SHARED.matcher(name).matches();
    }

    boolean hasPoints(String name) {
        return !WITHOUT_POINTS.matcher(name).matches();
    }

    boolean isOwn(String name) {
        String file = name + ".class";
        return ofJars.contains(file) || folders.stream().anyMatch(folder -> Files.exists(folder.resolve(file)));
    }

    /** Whether a race on a plain field of this class can stay hidden. Libraries for assertions do not count. */
    boolean lacksPoints(ClassModel type) {
        String name = Bytecode.nameOf(type);
        return type.fields().stream().anyMatch(TestRules::isPlain) && hasPoints(name)
            && !name.matches("org/(hamcrest|awaitility)/.*") && !isOwn(name);
    }

    /** The further scheduling points of the project's own classes. JaCoCo's counters are synthetic. */
    static boolean isPlainAccess(Classes classes, CodeElement element) {
        return switch (element) {
            case FieldInstruction access -> classes.declarationOf(access) instanceof FieldModel field && isPlain(field);
            case InvokeInstruction call ->
                (call.opcode() == Opcode.INVOKEINTERFACE || call.opcode() == Opcode.INVOKEVIRTUAL)
                    && COLLECTIONS.matcher(call.owner().asInternalName()).matches();
            default -> false;
        };
    }

    private static boolean isPlain(FieldModel field) {
        return !field.flags().has(AccessFlag.FINAL) && !field.flags().has(AccessFlag.SYNTHETIC);
    }
}
