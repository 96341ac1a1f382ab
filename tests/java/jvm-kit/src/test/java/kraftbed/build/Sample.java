package kraftbed.build;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFileVersion;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.spi.ToolProvider;

/** Small classes of the package {@code sample}, which run after a rewrite, with {@link Recorder} as the runtime. */
final class Sample {
    private static final ClassDesc RECORDER = ClassDesc.of(Recorder.class.getName());

    final Program program;
    private final Map<String, byte[]> files = new HashMap<>();
    private final ClassLoader loader = new ClassLoader(Sample.class.getClassLoader()) {
        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            byte[] file = files.get(name.replace('.', '/'));
            if (file == null) {
                throw new ClassNotFoundException(name);
            }
            byte[] bytes = runnable(file);
            return defineClass(name, bytes, 0, bytes.length);
        }
    };

    /** Compiles the source into the folder, whose other classes also belong to the sample. */
    Sample(Path folder, String source) throws IOException {
        Path file = Files.writeString(folder.resolve("Source.java"),
            "package sample; import kraftbed.kit.*; import static kraftbed.build.Recorder.note;" + source);
        assertEquals(0, ToolProvider.findFirst("javac").orElseThrow()
            .run(System.err, System.err, "-g", "-proc:none", "-d", folder.toString(), file.toString()));
        program = new Program(List.of(folder), Map.of(), null);
        program.files.forEach((name, found) -> files.put(name, found.bytes()));
        Recorder.process = new HashMap<>();
        Recorder.isSimulated = true;
    }

    /** Rewrites all classes as the build of a core does. The packages are those of {@code --packages}. */
    Sample rewrite(String... packages) {
        ClassRewrite.Options options = new ClassRewrite.Options(
            List.of(packages), Set.of("java/lang/System.nanoTime()J"), program.interceptors(), null);
        files.replaceAll((_, file) -> new ClassRewrite(program, options, Bytecode.FILES.parse(file)).bytes()
            .orElse(file));
        return this;
    }

    /** Replaces each method of the class {@code Main} by its copy. */
    Sample copy(Function<MethodModel, MethodCopy> copies) {
        files.put("sample/Main", copy(Bytecode.FILES.parse(files.get("sample/Main")), copies));
        return this;
    }

    static byte[] copy(ClassModel type, Function<MethodModel, MethodCopy> copies) {
        return Bytecode.FILES.transformClass(type, (copy, element) -> {
            if (element instanceof MethodModel method) {
                copies.apply(method).addTo(copy);
            } else {
                copy.with(element);
            }
        });
    }

    /** A copy that keeps all instructions. */
    static MethodCopy plain(MethodModel method) {
        return new MethodCopy(method, CodeBuilder::with);
    }

    ClassModel model(String name) {
        return parse(files.get("sample/" + name));
    }

    /** Without stack maps, the JDK finds the targets of jumps only in a class of Java 6. */
    static ClassModel parse(byte[] file) {
        byte[] old = file.clone();
        old[7] = ClassFile.JAVA_6_VERSION;
        return ClassFile.of().parse(old);
    }

    /** The events of one call of a static method of {@code Main}, and last its result or exception, if it has one. */
    List<String> run(String method) throws ReflectiveOperationException {
        Recorder.EVENTS.clear();
        try {
            if (call(loader.loadClass("sample.Main"), method) instanceof Object result) {
                Recorder.note("returns " + result);
            }
        } catch (InvocationTargetException e) {
            Recorder.note("throws " + e.getCause().getMessage());
        }
        return List.copyOf(Recorder.EVENTS);
    }

    static Object call(Class<?> type, String name) throws ReflectiveOperationException {
        Method method = type.getDeclaredMethod(name);
        method.setAccessible(true);
        return method.invoke(null);
    }

    /** The class gets stack maps, so that the JVM verifies the rewritten code. */
    private static byte[] runnable(byte[] file) {
        ClassTransform calls = ClassTransform.transformingMethods((method, part) -> {
            if (part instanceof CodeModel original) {
                method.withCode(code -> original.forEach(element -> redirect(code, element)));
            } else {
                method.with(part);
            }
        });
        ClassFileVersion latest = ClassFileVersion.of(ClassFile.latestMajorVersion(), 0);
        ClassTransform version = (type, element) -> type.with(element instanceof ClassFileVersion ? latest : element);
        return ClassFile.of().transformClass(parse(file), version.andThen(calls));
    }

    private static void redirect(CodeBuilder code, CodeElement element) {
        if (element instanceof InvokeInstruction call && call.owner().asInternalName().startsWith("kraftbed/jvm/")) {
            code.invokestatic(RECORDER, call.name().stringValue(), call.typeSymbol());
        } else {
            code.with(element);
        }
    }
}
