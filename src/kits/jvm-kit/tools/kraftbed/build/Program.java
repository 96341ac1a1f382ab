package kraftbed.build;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.lang.constant.MethodTypeDesc;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

/** All classes of a server and its libraries. */
final class Program implements Classes {
    /** By internal name. */
    final Map<String, Found> files = new TreeMap<>();
    private final Map<String, ClassModel> types = new HashMap<>();
    /** The few classes that name the kit's interface, and so may have its annotations. */
    private final Set<String> ofAdapter = new HashSet<>();
    private final Sharing sharing = new Sharing(this);
    private final TestRules tests;

    /** A class file, and the entry of the class path that has it. */
    record Found(byte[] bytes, Path origin) { }

    /** The first entry that has a class wins. {@code ofJdk} has the JDK's classes with own statics. */
    Program(List<Path> classPath, Map<String, ClassModel> ofJdk, TestRules tests) {
        this.tests = tests;
        for (Path entry : classPath) {
            try {
                read(entry);
            } catch (IOException e) {
                throw new Build.Refusal("the class path has " + entry + ", which cannot be read: " + e.getMessage());
            }
        }
        Arounds arounds = new Arounds(methodsOfAdapter(), types);
        for (String name : arounds.classes()) {
            files.put(name, new Found(arounds.rewrite(types.get(name)), files.get(name).origin));
            types.put(name, Bytecode.FILES.parse(files.get(name).bytes));
        }
        types.putAll(ofJdk);
    }

    @Override
    public ClassModel type(String name) {
        return types.get(name);
    }

    @Override
    public boolean hasOwnStatics(String name) {
        return (tests == null || !tests.isShared(name)) && !sharing.isShared(name);
    }

    /** For {@link ClassRewrite.Options#packages}, from names with commas or spaces between them. */
    List<String> packages(String names) {
        List<String> prefixes = new ArrayList<>();
        for (String name : names.isBlank() ? new String[0] : names.strip().split("[,\\s]+")) {
            prefixes.add(name.replace('.', '/') + "/");
            if (files.keySet().stream().noneMatch(it -> it.startsWith(prefixes.getLast()))) {
                throw new Build.Refusal("--packages names " + name + ", which no class on the class path has");
            }
        }
        return prefixes;
    }

    /** For {@link ClassRewrite.Options#interceptors}. */
    Map<String, MethodModel> interceptors() {
        Map<String, MethodModel> found = new HashMap<>();
        methodsOfAdapter().filter(method -> Bytecode.annotation(method, "Lkraftbed/kit/Intercepts;").isPresent())
            .forEach(method -> found.put(interceptedBy(method), method));
        return found;
    }

    boolean isException(String name) {
        return Bytecode.parentOf(ancestry(name).getLast()).matches("java.*(Throwable|Exception|Error)");
    }

    private Stream<MethodModel> methodsOfAdapter() {
        return types.keySet().stream().filter(ofAdapter::contains).flatMap(name -> type(name).methods().stream());
    }

    private String interceptedBy(MethodModel method) {
        MethodTypeDesc own = method.methodTypeSymbol();
        String receiver = own.parameterCount() == 0 ? "" : own.parameterType(0).descriptorString();
        String name = receiver.replaceAll("^L|;$", "");
        String key = type(name) == null ? ""
            : name + "." + method.methodName() + own.dropParameterTypes(0, 1).descriptorString();
        if (!Bytecode.has(method, ClassFile.ACC_STATIC) || key.isEmpty()
            || type(name).methods().stream().noneMatch(it -> Bytecode.key(name, it).equals(key))) {
            throw new Build.Refusal(method.methodName() + " is marked with Intercepts; expected a static method whose"
                + " first parameter has a class of the server that declares such a method");
        }
        return key;
    }

    private void read(Path entry) throws IOException {
        if (Files.isDirectory(entry)) {
            try (Stream<Path> all = Files.walk(entry, FileVisitOption.FOLLOW_LINKS)) {
                for (Path file : all.filter(it -> isClass(entry.relativize(it).toString())).toList()) {
                    add(entry.relativize(file).toString(), new Found(Files.readAllBytes(file), entry));
                }
            }
            return;
        }
        try (JarFile jar = new JarFile(entry.toFile(), false, ZipFile.OPEN_READ, Runtime.version())) {
            for (JarEntry file : jar.versionedStream().filter(it -> isClass(it.getName())).toList()) {
                try (InputStream bytes = jar.getInputStream(file)) {
                    add(file.getName(), new Found(bytes.readAllBytes(), entry));
                }
            }
        }
    }

    /** The JVM takes the classes of the JDK's packages from the JDK, and the kit has its own copy of its interface. */
    private static boolean isClass(String path) {
        return path.endsWith(".class") && !path.startsWith("META-INF/") && !path.endsWith("module-info.class")
            && !path.startsWith("kraftbed/kit/") && Jdk.moduleOf(path) == null;
    }

    private void add(String path, Found found) throws IOException {
        String name = path.substring(0, path.length() - ".class".length());
        try {
            ClassModel type = Bytecode.FILES.parse(found.bytes);
            // A file in another folder than its package is only a resource.
            if (Bytecode.nameOf(type).equals(name) && files.putIfAbsent(name, found) == null) {
                types.put(name, type);
                if (new String(found.bytes, StandardCharsets.ISO_8859_1).contains("kraftbed/kit/")) {
                    ofAdapter.add(name);
                }
            }
        } catch (IllegalArgumentException e) {
            throw new IOException(path + " is no class for JDK 25: " + e.getMessage(), e);
        }
    }
}
