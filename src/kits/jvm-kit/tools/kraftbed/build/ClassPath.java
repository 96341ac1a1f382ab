package kraftbed.build;

import java.io.File;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Stream;

/** Finds the folders and jars that a class path stands for, as {@code java -cp} and Spring Boot's launcher do. */
final class ClassPath {
    private static final String BOOT_CLASSES = "BOOT-INF/classes/";
    private static final String BOOT_LIBRARIES = "BOOT-INF/lib/";

    private final Set<Path> entries = new LinkedHashSet<>();
    private final Path unpacked;

    private ClassPath(Path unpacked) {
        this.unpacked = unpacked;
    }

    /** The parts of a jar of Spring Boot are written below {@code unpacked}. */
    static List<Path> entriesOf(String text, Path unpacked) throws IOException {
        if (Files.exists(unpacked)) {
            try (Stream<Path> former = Files.walk(unpacked)) {
                former.toList().reversed().forEach(file -> file.toFile().delete());
            }
        }
        ClassPath found = new ClassPath(unpacked);
        for (String entry : text.strip().split(File.pathSeparator)) {
            Path path = Path.of(entry).toAbsolutePath();
            if (path.endsWith("*") && Files.isDirectory(path.getParent())) {
                try (Stream<Path> files = Files.list(path.getParent())) {
                    files.filter(ClassPath::isJar).sorted().forEach(found::add);
                }
            } else if ((isJar(path) || path.endsWith("*")) && !Files.exists(path)) {
                throw new Build.Refusal("the class path has " + entry + ", which does not exist");
            } else if (!entry.isEmpty()) {
                found.add(path);
            }
        }
        return List.copyOf(found.entries);
    }

    private static boolean isJar(Path path) {
        return path.toString().toLowerCase(Locale.ROOT).endsWith(".jar");
    }

    /** Gradle names folders that it has not created, and files such as POMs. A manifest names optional jars. */
    private void add(Path path) {
        try {
            if (Files.isDirectory(path)) {
                entries.add(path.toRealPath());
            } else if (Files.exists(path) && !entries.contains(path.toRealPath())) {
                addJar(path.toRealPath());
            }
        } catch (IOException e) {
            if (isJar(path)) {
                throw new Build.Refusal("the class path has " + path + ", which cannot be read: " + e.getMessage());
            }
        }
    }

    private void addJar(Path path) throws IOException {
        try (JarFile jar = new JarFile(path.toFile(), false)) {
            if (jar.stream().anyMatch(entry -> entry.getName().startsWith(BOOT_CLASSES))) {
                unpack(jar, unpacked.toAbsolutePath().normalize().resolve(entries.size() + "-" + path.getFileName()));
                return;
            }
            entries.add(path);
            if (jar.getManifest() instanceof Manifest manifest
                && manifest.getMainAttributes().getValue("Class-Path") instanceof String urls && !urls.isBlank()) {
                for (String url : urls.strip().split("\\s+")) {
                    String file = URLDecoder.decode(url.replace("+", "%2B"), StandardCharsets.UTF_8);
                    add(path.resolveSibling(file.replaceFirst("^file:", "")));
                }
            }
        }
    }

    /** The application's classes become one jar with the outer manifest and services. Libraries keep their order. */
    private void unpack(JarFile jar, Path folder) throws IOException {
        Path libraries = Files.createDirectories(folder.resolve("lib"));
        List<Path> parts = new ArrayList<>(List.of(folder.resolve("application.jar")));
        Map<String, byte[]> own = new TreeMap<>();
        for (JarEntry entry : jar.stream().toList()) {
            String name = entry.getName();
            byte[] bytes = jar.getInputStream(entry).readAllBytes();
            if (name.startsWith(BOOT_LIBRARIES) && isJar(Path.of(name))) {
                parts.add(Files.write(libraries.resolve(Path.of(name).getFileName()), bytes));
            } else if (name.startsWith(BOOT_CLASSES) && !name.equals(BOOT_CLASSES)) {
                own.put(name.substring(BOOT_CLASSES.length()), bytes);
            } else if (!name.startsWith("BOOT-INF/")) {
                own.putIfAbsent(name, bytes);
            }
        }
        try (StoredJar application = new StoredJar(parts.getFirst())) {
            own.forEach(application::add);
        }
        parts.forEach(this::add);
    }
}
