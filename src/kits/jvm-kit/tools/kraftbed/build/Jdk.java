package kraftbed.build;

import java.io.IOException;
import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.lang.module.ModuleReader;
import java.lang.module.ResolvedModule;
import java.lang.reflect.AccessFlag;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The classes of the running JDK, in all modules that a program on the class path can use. */
final class Jdk implements Classes {
    private static final Map<String, String> MODULE_OF_PACKAGE = new HashMap<>();

    static {
        for (Module module : ModuleLayer.boot().modules()) {
            module.getPackages().forEach(name -> MODULE_OF_PACKAGE.put(name.replace('.', '/'), module.getName()));
        }
    }

    /** The names of the classes. */
    final Map<String, List<String>> byModule = new TreeMap<>();
    final Set<String> withOwnStatics = new TreeSet<>();
    private final Map<String, byte[]> files = new HashMap<>();
    private final Map<String, ClassModel> types = new HashMap<>();

    Jdk() throws IOException {
        for (ResolvedModule module : ModuleLayer.boot().configuration().modules()) {
            List<String> names = new ArrayList<>();
            try (ModuleReader reader = module.reference().open()) {
                for (String file : reader.list().filter(it -> it.endsWith(".class") && it.contains("/")).toList()) {
                    names.add(file.substring(0, file.length() - ".class".length()));
                    ByteBuffer content = reader.read(file).orElseThrow();
                    byte[] bytes = new byte[content.remaining()];
                    content.get(bytes);
                    files.put(names.getLast(), bytes);
                }
            }
            byModule.put(module.name(), names);
        }
        for (String name : files.keySet()) {
            // No enum of the JDK holds a state of its process.
            if (JdkRules.hasOwnStatics(name) && OwnStatics.hasState(type(name))
                && !type(name).flags().has(AccessFlag.ENUM)) {
                withOwnStatics.add(name);
            }
        }
    }

    /** Null if no module has the package of this class. */
    static String moduleOf(String name) {
        return MODULE_OF_PACKAGE.get(name.substring(0, Math.max(0, name.lastIndexOf('/'))));
    }

    /** Reads only these classes. */
    static Map<String, ClassModel> read(List<String> names) throws IOException {
        Path modules = FileSystems.getFileSystem(URI.create("jrt:/")).getPath("/modules");
        Map<String, ClassModel> found = new HashMap<>();
        for (String name : names) {
            found.put(name, Bytecode.FILES.parse(modules.resolve(moduleOf(name), name + ".class")));
        }
        return found;
    }

    static Build.Refusal lacks(String member) {
        return new Build.Refusal("the JDK " + Runtime.version() + " in " + System.getProperty("java.home") + " lacks "
            + member + "; expected a build of OpenJDK 25 for Linux");
    }

    @Override
    public ClassModel type(String name) {
        return files.containsKey(name) ? types.computeIfAbsent(name, _ -> Bytecode.FILES.parse(files.get(name))) : null;
    }

    /** New models, because a model keeps all that has been read of it, which would fill the heap. */
    Stream<ClassModel> classesOf(String module) {
        return byModule.get(module).stream().map(name -> Bytecode.FILES.parse(files.get(name)));
    }

    @Override
    public boolean hasOwnStatics(String name) {
        return withOwnStatics.contains(name);
    }

    /** The methods for a name such as {@code java/lang/Thread.sleep}. */
    Stream<MethodModel> methods(String member) {
        return ownerOf(member).methods().stream().filter(it -> member.endsWith("." + it.methodName()));
    }

    void checkField(String member) {
        if (ownerOf(member).fields().stream().noneMatch(it -> member.endsWith("." + it.fieldName()))) {
            throw lacks(member);
        }
    }

    private ClassModel ownerOf(String member) {
        return Optional.ofNullable(type(member.substring(0, member.indexOf('.')))).orElseThrow(() -> lacks(member));
    }
}
