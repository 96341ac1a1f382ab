package kraftbed.jvm.classes;

import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import jdk.internal.loader.BuiltinClassLoader;
import jdk.internal.loader.Resource;
import kraftbed.jvm.jdk.Hook;
import kraftbed.jvm.jdk.Memory;

/**
 * The file {@code classes.jar} of a core, which has the rewritten classes and the build's lists.
 *
 * <p>It is not on the class path. Each class seems to come from its original jar or folder, with that manifest.
 */
public final class ProgramClasses {
    private static ZipFile jar;
    private static Object classPath;
    private static List<Origin> origins;
    /** The origins from which this JVM has loaded a class. */
    private static BitSet used;
    /** Null unless this JVM observes its runs. */
    private static UnaryOperator<byte[]> editor;

    private record Origin(File file, URL url, Manifest manifest) { }

    private ProgramClasses() { }

    public static void open(String file) throws IOException {
        jar = new ZipFile(file);
        // The search opens all jars, so that no node is the first to do so.
        ClassLoader.getSystemResource("no such resource");
        origins = new ArrayList<>();
        used = new BitSet();
        for (String entry : list("class-path")) {
            try (JarFile original = new File(entry).isFile() ? new JarFile(entry, false) : null) {
                Manifest manifest = original == null ? null : original.getManifest();
                origins.add(new Origin(new File(entry), new File(entry).toURI().toURL(), manifest));
            }
        }
        classPath = Memory.UNSAFE.getReference(
            ClassLoader.getSystemClassLoader(), Memory.field(BuiltinClassLoader.class, "ucp"));
    }

    /** A list that the build has written. */
    public static List<String> list(String name) {
        return new String(read(name), StandardCharsets.UTF_8).lines().toList();
    }

    /** Null if there is no such file. */
    public static byte[] read(String name) {
        ZipEntry entry = jar.getEntry(name);
        try (InputStream bytes = entry == null ? null : jar.getInputStream(entry)) {
            return bytes == null ? null : bytes.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The class file before the build's changes, or null. Call it without the hooks. */
    static byte[] readOriginal(String name) {
        if (!(jar.getEntry(name) instanceof ZipEntry rewritten)) {
            return null;
        }
        File origin = originOf(rewritten).file;
        try (JarFile files = origin.isFile() ? new JarFile(origin, false, ZipFile.OPEN_READ, Runtime.version())
            : null) {
            return files == null ? Files.readAllBytes(origin.toPath().resolve(name))
                : files.getInputStream(files.getEntry(name)).readAllBytes();
        } catch (IOException e) {
            // The user's build may have removed the file since.
            return null;
        }
    }

    /** The jars and folders from which this JVM has loaded a class. */
    public static List<File> usedOrigins() {
        return used.stream().mapToObj(index -> origins.get(index).file).toList();
    }

    /** The jar or folder that has this class file, or null. */
    public static URL originOf(String name) {
        return jar.getEntry(name) instanceof ZipEntry entry ? originOf(entry).url : null;
    }

    private static Origin originOf(ZipEntry entry) {
        return origins.get(Integer.parseInt(entry.getComment()));
    }

    /** The function changes each class that is loaded from now on. */
    public static void editWith(UnaryOperator<byte[]> function) {
        editor = function;
    }

    public static boolean isRewritten(Object path, Object name) {
        return path == classPath && jar.getEntry((String) name) != null;
    }

    @Hook(value = "jdk/internal/loader/URLClassPath.getResource", when = "isRewritten", always = true)
    public static Object find(Object path, String name) {
        Origin origin = originOf(jar.getEntry(name));
        used.set(Integer.parseInt(jar.getEntry(name).getComment()));
        // The editor itself consists of such classes.
        byte[] bytes = editor == null || name.startsWith("kraftbed/") ? read(name) : editor.apply(read(name));
        return new Resource() {
            @Override
            public String getName() {
                return name;
            }

            @Override
            public URL getURL() {
                return origin.url;
            }

            @Override
            public URL getCodeSourceURL() {
                return origin.url;
            }

            @Override
            public Manifest getManifest() {
                return origin.manifest;
            }

            @Override
            public InputStream getInputStream() {
                return new ByteArrayInputStream(bytes);
            }

            @Override
            public int getContentLength() {
                return bytes.length;
            }
        };
    }
}
