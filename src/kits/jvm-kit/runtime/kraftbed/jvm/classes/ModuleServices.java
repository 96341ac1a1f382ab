package kraftbed.jvm.classes;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.module.InvalidModuleDescriptorException;
import java.lang.module.ModuleDescriptor;
import java.net.URL;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import jdk.internal.module.ServicesCatalog;
import kraftbed.jvm.jdk.Hook;

/** Lets {@code ServiceLoader} find the providers that the files {@code module-info.class} of the class path declare. */
public final class ModuleServices {
    /** The names of the providers, by the name of their service. */
    private static final Map<String, List<String>> PROVIDERS = new HashMap<>();

    private ModuleServices() { }

    /** Call it before the first run. */
    public static void read() throws IOException {
        for (URL file : Collections.list(ClassLoader.getSystemResources("module-info.class"))) {
            if (file.getProtocol().equals("jrt")) {
                continue;
            }
            try (InputStream bytes = file.openStream()) {
                ModuleDescriptor.read(bytes).provides().forEach(it ->
                    PROVIDERS.computeIfAbsent(it.service(), _ -> new ArrayList<>()).addAll(it.providers()));
            } catch (InvalidModuleDescriptorException e) {
                // A shaded jar can have such a file. The build cannot have that jar on its module path.
                continue;
            }
        }
    }

    public static boolean areDeclared() {
        return !PROVIDERS.isEmpty();
    }

    @Hook(value = "jdk/internal/module/ServicesCatalog.findServices", runs = Hook.Runs.AFTER, when = "areDeclared")
    public static List<?> withDeclared(List<?> found, Object catalog, String service) {
        ClassLoader loader = ClassLoader.getSystemClassLoader();
        return catalog != ServicesCatalog.getServicesCatalog(loader) ? found
            : Stream.concat(found.stream(), PROVIDERS.getOrDefault(service, List.of()).stream().distinct()
                .map(name -> new ServicesCatalog.ServiceProvider(loader.getUnnamedModule(), name))).toList();
    }

    /** Only such a class may have a static method {@code provider}. */
    @Hook(value = "java/util/ServiceLoader.inExplicitModule", runs = Hook.Runs.AFTER, when = "areDeclared")
    public static boolean isInModule(boolean isInRealModule, Object loader, Class<?> provider) {
        return isInRealModule || PROVIDERS.values().stream().anyMatch(names -> names.contains(provider.getName()));
    }

    /** Many modules also list their providers in {@code META-INF/services}. */
    @Hook(value = "java/util/ServiceLoader$LazyClassPathLookupIterator.parse", runs = Hook.Runs.AFTER,
        when = "areDeclared")
    public static Iterator<String> withoutDeclared(Iterator<String> listed, Object lookup, URL file) {
        List<String> names = new ArrayList<>();
        listed.forEachRemaining(names::add);
        names.removeAll(PROVIDERS.getOrDefault(new File(file.getPath()).getName(), List.of()));
        return names.iterator();
    }
}
