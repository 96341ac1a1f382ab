package kraftbed.build;

import java.io.File;
import java.io.IOException;
import java.lang.classfile.ClassModel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The steps of build.sh that read or write classes. The first argument is the folder of the built kit. */
public final class Build {
    private static final List<String> REQUIRED = List.of("--main", "--class-path", "--output");
    private static final List<String> OPTIONAL = List.of("--packages", "--writable", "--tests");
    private static final String EXPECTED =
        "expected --main CLASS --class-path PATH --output FOLDER [--packages NAME,NAME] [--writable FOLDER:FOLDER]";

    /** An error that is the user's to correct. */
    static final class Refusal extends RuntimeException {
        private static final long serialVersionUID = 1;

        Refusal(String message) {
            super(message);
        }
    }

    private Build() { }

    /** Without options, it patches the JDK. With them, it makes a core. */
    public static void main(String[] arguments) throws IOException, NoSuchAlgorithmException {
        Path kit = Path.of(arguments[0]);
        try {
            if (arguments.length == 1) {
                JdkPatch.write(kit);
            } else {
                makeCore(kit, options(arguments));
            }
        } catch (Refusal e) {
            System.err.println("error: " + e.getMessage());
            System.exit(2);
        }
    }

    /** Maven cannot pass an empty word, so an option may also be written as {@code --packages=}. */
    private static Map<String, String> options(String[] arguments) {
        Map<String, String> options = new HashMap<>();
        for (int i = 1; i < arguments.length; i++) {
            String[] parts = arguments[i].split("=", 2);
            if (!REQUIRED.contains(parts[0]) && !OPTIONAL.contains(parts[0])
                || parts.length == 1 && i + 1 == arguments.length) {
                throw new Refusal("found " + arguments[i] + "; " + EXPECTED);
            }
            options.put(parts[0], parts.length == 2 ? parts[1] : arguments[++i]);
        }
        for (String option : REQUIRED) {
            if (!options.containsKey(option)) {
                throw new Refusal(option + " is missing; " + EXPECTED);
            }
        }
        return options;
    }

    private static void makeCore(Path kit, Map<String, String> options) throws IOException, NoSuchAlgorithmException {
        Path output = Files.createDirectories(Path.of(options.get("--output")));
        List<Path> classPath = ClassPath.entriesOf(options.get("--class-path"), output.resolve("unpacked-jars"));
        String main = options.get("--main");
        TestRules tests = options.containsKey("--tests") ? TestRules.of(folders(options.get("--tests"))) : null;
        Program program =
            new Program(classPath, Jdk.read(Files.readAllLines(kit.resolve(JdkPatch.OWN_STATICS))), tests);
        if (program.type(main.replace('.', '/')) == null) {
            throw new Refusal("--main names " + main + ", which is not on the class path");
        }
        ClassRewrite.Options rewrite = new ClassRewrite.Options(
            program.packages(options.getOrDefault("--packages", "")),
            new LinkedHashSet<>(Files.readAllLines(kit.resolve(JdkPatch.NATIVES))), program.interceptors(), tests);
        Path file = output.resolve("classes-" + ProcessHandle.current().pid() + ".tmp");
        try (StoredJar jar = new StoredJar(file)) {
            program.files.forEach((name, found) ->
                jar.add(name + ".class", rewritten(program, rewrite, name), "" + classPath.indexOf(found.origin())));
            jar.addLines("class-path", classPath.stream());
            jar.addLines("libraries", hashes(classPath).stream());
            jar.addLines("packages", rewrite.packages().stream());
            jar.addLines("natives", rewrite.wrappedNatives().stream());
            jar.addLines("exceptions", program.files.keySet().stream().filter(rewrite::isListed)
                .filter(program::isException).map(name -> name.replace('/', '.')));
            jar.addLines("without-plain-points", program.files.keySet().stream()
                .filter(name -> tests != null && tests.lacksPoints(program.type(name)))
                .map(name -> program.files.get(name).origin()).distinct());
            jar.addLines("writable", folders(options.getOrDefault("--writable", "")).stream());
        }
        // A running sweep keeps the former file.
        Files.move(file, output.resolve("classes.jar"), StandardCopyOption.ATOMIC_MOVE);
        Files.write(output.resolve("own-statics.txt"),
            program.files.keySet().stream().filter(program::hasOwnStatics).toList());
        Files.writeString(output.resolve("core"), script(kit, classPath, main));
        output.resolve("core").toFile().setExecutable(true);
    }

    private static List<Path> folders(String text) {
        return Stream.of(text.split(File.pathSeparator)).filter(folder -> !folder.isEmpty())
            .map(folder -> Path.of(folder).toAbsolutePath()).toList();
    }

    private static byte[] rewritten(Program program, ClassRewrite.Options options, String name) {
        Program.Found found = program.files.get(name);
        try {
            // The program's model of the class would keep all instructions, and fill the heap.
            ClassModel type = Bytecode.FILES.parse(found.bytes());
            return new ClassRewrite(program, options, type).bytes().orElse(found.bytes());
        } catch (IllegalArgumentException e) {
            throw new Refusal(name + " in " + found.origin() + " cannot be rewritten: " + e.getMessage());
        }
    }

    /**
     * The class path has the original entries, for their resources and manifests. {@code kraftbed run --debug} knows
     * the script by its second line.
     */
    private static String script(Path kit, List<Path> classPath, String main) throws IOException {
        String originals = classPath.stream().map(Path::toString).collect(Collectors.joining(":"));
        Path java = Path.of(System.getProperty("java.home"), "bin/java");
        List<String> modules = Files.readAllLines(kit.resolve(JdkPatch.MODULES));
        // The patched modules call the runtime, too.
        String exports = Files.readAllLines(kit.resolve("exports.args")).stream().filter(line -> line.startsWith("--"))
            .map(option -> option + "$patched").collect(Collectors.joining(" "));
        return """
            #!/bin/sh
            # Written by the JVM kit's build.sh. Arguments are further options for the JVM.
            kit=%s
            here=$(cd "$(dirname "$0")" && pwd -P)
            # A run must not depend on options that are meant for other JVMs.
            unset JAVA_TOOL_OPTIONS _JAVA_OPTIONS JDK_JAVA_OPTIONS
            patched=
            for module in %s; do
                set -- "--patch-module=$module=$kit/$module.jar" "$@"
                patched=$patched,$module
            done
            LC_ALL=C.UTF-8 %s @"$kit/java.args" %s "$@" \\
                -cp "$kit/classes":%s kraftbed.host.Launcher "$here/classes.jar" %s
            code=$?
            # The JVM ends with 3 when its heap is full. 75 leaves the run undecided.
            [ $code = 3 ] || exit $code
            echo "OutOfMemoryError in the heap that all nodes share; put a larger -Xmx than 1g behind the core" >&2
            exit 75
            """.formatted(word(kit), String.join(" ", modules), word(java), exports, word(originals), word(main));
    }

    private static String word(Object text) {
        return "'" + text.toString().replace("'", "'\\''") + "'";
    }

    /** A line for each entry, with its SHA-256 and its name. */
    private static List<String> hashes(List<Path> classPath) throws IOException, NoSuchAlgorithmException {
        List<String> lines = new ArrayList<>();
        for (Path entry : classPath) {
            MessageDigest hash = MessageDigest.getInstance("SHA-256");
            try (Stream<Path> files = Files.walk(entry)) {
                for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                    hash.update(Files.readAllBytes(file));
                }
            }
            lines.add(HexFormat.of().formatHex(hash.digest()) + " " + entry.getFileName());
        }
        return lines;
    }
}
