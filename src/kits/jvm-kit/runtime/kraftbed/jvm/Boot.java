package kraftbed.jvm;

import java.time.zone.ZoneRulesProvider;
import jdk.internal.module.Modules;
import kraftbed.jvm.files.Disk;
import kraftbed.jvm.threads.Sim;

/** Prepares the JVM for simulated processes. */
public final class Boot {
    private Boot() { }

    /** Makes the calling thread the one that runs all simulated threads. */
    public static void run() {
        exportToAllModules();
        // Each process copies the registry of time zones. An initializer in a node would fill only one copy.
        ZoneRulesProvider.getAvailableZoneIds();
        Sim.boot();
        Disk.boot();
    }

    /** Has the effect of {@code --add-opens} for this package of java.base. */
    public static void openToClassPath(String name) {
        Modules.addOpensToAllUnnamed(Object.class.getModule(), name);
    }

    /** The JVM's options reach only the class path and the JDK. A program may define further modules. */
    private static void exportToAllModules() {
        Module base = Object.class.getModule();
        Module classPath = ClassLoader.getSystemClassLoader().getUnnamedModule();
        for (String name : base.getPackages()) {
            if (name.startsWith(Boot.class.getPackageName()) && base.isExported(name, classPath)) {
                Modules.addExports(base, name);
            }
        }
    }
}
