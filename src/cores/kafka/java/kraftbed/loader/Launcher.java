package kraftbed.loader;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;

/**
 * Starts the adapter with a class loader that points Kafka's file operations at the simulated disk. Classes are
 * rewritten when they are loaded, so any build of Kafka on the class path will do, and so will a patch in front of it.
 */
public final class Launcher extends URLClassLoader {
    private Launcher(URL[] classPath) {
        super(classPath, ClassLoader.getPlatformClassLoader());
    }

    public static void main(String[] arguments) throws Throwable {
        List<URL> classPath = new ArrayList<>();
        // A sweep with --coverage has a folder with copies of some classes, which have JaCoCo's counters.
        String instrumented = System.getProperty("kraftbed.instrumented");
        if (instrumented != null)
            classPath.add(Path.of(instrumented).toUri().toURL());
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator))
            classPath.add(Path.of(entry).toUri().toURL());
        try (Launcher loader = new Launcher(classPath.toArray(URL[]::new))) {
            Thread.currentThread().setContextClassLoader(loader);
            loader.loadClass("kraftbed.Main").getMethod("main", String[].class).invoke(null, (Object) arguments);
        } catch (InvocationTargetException error) {
            throw error.getCause();
        }
    }

    @Override protected Class<?> findClass(String name) throws ClassNotFoundException {
        boolean isKafkas = name.startsWith("org.apache.kafka.") || name.startsWith("kafka.");
        URL file = isKafkas ? findResource(name.replace('.', '/') + ".class") : null;
        if (file == null)
            return super.findClass(name);
        try (InputStream content = file.openStream()) {
            byte[] code = Redirection.rewrite(content.readAllBytes());
            return defineClass(name, code, 0, code.length);
        } catch (IOException error) {
            throw new ClassNotFoundException(name + " cannot be read from " + file, error);
        }
    }

    /** SLF4J would warn about the logging library of a Kafka release, which stands behind the adapter's own. */
    @Override public Enumeration<URL> findResources(String name) throws IOException {
        return name.startsWith("org/slf4j/impl/") ? Collections.emptyEnumeration() : super.findResources(name);
    }
}
