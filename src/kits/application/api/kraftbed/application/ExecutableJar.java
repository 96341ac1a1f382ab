package kraftbed.application;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import java.util.zip.ZipException;

/**
 * A jar for {@code java -jar}. The simulator edits classes before a run, so the test unpacks the classes and libraries
 * of a Spring Boot jar, and a process calls the application's main class without Spring Boot's launcher.
 */
record ExecutableJar(Path path) {
    private static final String CLASSES = "BOOT-INF/classes/";
    private static final String LIBRARIES = "BOOT-INF/lib/";

    /** The file's name without its version. */
    String name() {
        return withoutVersion(path);
    }

    /** Whether this resource is among the unpacked parts. */
    boolean has(URL resource) {
        return resource.getPath().contains("/" + folder() + "/");
    }

    /** Calls the main class, in a process that sees only the resources of its jar. */
    static void run(String[] arguments) throws Throwable {
        try (InputStream manifest = ClassLoader.getSystemResourceAsStream(JarFile.MANIFEST_NAME)) {
            Testbed.mainOf(Class.forName(mainClassOf(new Manifest(manifest))), arguments).run();
        }
    }

    /** Unpacks the jars below this folder, and returns their class path. All processes share one JVM. */
    static List<Path> unpack(List<ExecutableJar> jars, Path parent) throws IOException {
        List<Path> entries = new ArrayList<>();
        for (ExecutableJar jar : jars) {
            List<Path> own = jar.unpack(parent.resolve(jar.folder()));
            for (Path library : own) {
                List<Path> others = entries.stream().map(Path::getFileName)
                    .filter(it -> withoutVersion(it).equals(withoutVersion(library))).toList();
                Testbed.require(others.isEmpty() || others.contains(library.getFileName()),
                    library.getFileName() + " in " + jar.path + ", and " + others + " in another jar",
                    "one version of each library in the jars of a test");
            }
            for (Path classes : entries.stream().filter(Files::isDirectory).toList()) {
                jar.requireEqualClasses(own.get(0), classes);
            }
            entries.addAll(own);
        }
        return entries;
    }

    private List<Path> unpack(Path folder) throws IOException {
        Testbed.require(Files.isRegularFile(path), "no file " + path, "a jar that is built before the test runs");
        List<Path> parts = new ArrayList<>(List.of(folder.resolve("classes")));
        try (JarFile jar = new JarFile(path.toFile(), false)) {
            Testbed.require(jar.getManifest() != null && mainClassOf(jar.getManifest()) != null,
                "no Main-Class in the manifest of " + path, "an executable jar, as spring-boot:repackage makes");
            Path copy = folder.resolve("original");
            boolean isUnpacked = Files.exists(copy) && Files.mismatch(path, copy) < 0;
            if (!isUnpacked) {
                try (Stream<Path> former = Files.walk(Files.createDirectories(folder))) {
                    former.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
                }
            }
            for (JarEntry entry : jar.stream().filter(it -> !it.isDirectory() && !isOfLauncher(it)).toList()) {
                String name = entry.getName();
                Path file = folder.resolve(name.startsWith(LIBRARIES) ? name : "classes/" + name.replace(CLASSES, ""));
                Testbed.require(file.normalize().startsWith(folder), name + " in " + path, "no .. in a name");
                if (name.startsWith(LIBRARIES)) {
                    parts.add(file);
                }
                if (!Files.exists(file)) {
                    Files.createDirectories(file.getParent());
                    Files.copy(jar.getInputStream(entry), file);
                }
            }
            if (!isUnpacked) {
                Files.copy(path, copy);
            }
        } catch (ZipException e) {
            throw new IllegalArgumentException("found " + e.getMessage() + " in " + path + "; expected a jar", e);
        }
        return parts;
    }

    private void requireEqualClasses(Path own, Path others) throws IOException {
        try (Stream<Path> files = Files.walk(own)) {
            for (Path name : files.map(own::relativize).filter(it -> it.toString().matches("[^-]*\\.class")).toList()) {
                Path twin = others.resolve(name);
                Testbed.require(!Files.exists(twin) || Files.mismatch(own.resolve(name), twin) < 0,
                    "a different " + name + " in " + path + " and in another jar", "one version of each class");
            }
        }
    }

    private String folder() {
        return "jar-" + path.toString().replaceAll("[^\\w-]", "_");
    }

    private static boolean isOfLauncher(JarEntry entry) {
        return entry.getName().startsWith("org/springframework/boot/loader/")
            || entry.getName().equals("META-INF/services/java.nio.file.spi.FileSystemProvider");
    }

    private static String mainClassOf(Manifest manifest) {
        String ofBoot = manifest.getMainAttributes().getValue("Start-Class");
        return ofBoot != null ? ofBoot : manifest.getMainAttributes().getValue("Main-Class");
    }

    private static String withoutVersion(Path file) {
        return file.getFileName().toString().replaceFirst("(-\\d.*)?\\.jar$", "");
    }
}
