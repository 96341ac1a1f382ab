package probe;

import java.io.ByteArrayOutputStream;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.PrintStream;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.RuntimeMXBean;
import java.net.CookieHandler;
import java.net.CookieManager;
import java.net.HttpURLConnection;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.security.Provider;
import java.security.SecureRandom;
import java.security.Security;
import java.security.Signature;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.TimeZone;
import java.util.UUID;
import java.util.concurrent.ForkJoinPool;
import java.util.function.IntSupplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.prefs.Preferences;
import javax.management.MBeanServer;
import javax.management.MBeanServerDelegate;
import javax.management.ObjectName;
import javax.management.StandardMBean;
import javax.net.ssl.SSLContext;

/** The JDK's own statics, and its facts about the process. */
final class DefaultCases {
    private DefaultCases() { }

    public static Object hashBeyondLatin1() {
        return new String("5 € in 東京").hashCode();
    }

    /** Each value is read before it is set, and so shows whether another node has set it. */
    public static Object defaults() throws Exception {
        List<Object> before = List.of(TimeZone.getDefault().getID().equals("Asia/Kathmandu"),
            Locale.getDefault().equals(Locale.CANADA), CookieHandler.getDefault() == null,
            HttpURLConnection.getFollowRedirects(), Security.getProperty("probe") == null,
            Security.getProvider("probe") == null, Logger.getGlobal().getLevel() == null,
            SSLContext.getDefault() == SSLContext.getDefault(), SSLContext.getDefault().getProtocol());
        TimeZone.setDefault(TimeZone.getTimeZone("Asia/Kathmandu"));
        Locale.setDefault(Locale.CANADA);
        CookieHandler.setDefault(new CookieManager());
        HttpURLConnection.setFollowRedirects(false);
        Security.setProperty("probe", "set");
        Security.addProvider(new Provider("probe", "1", "") { });
        Logger.getGlobal().setLevel(Level.FINE);
        URL.setURLStreamHandlerFactory(_ -> null);
        return List.of(before, ZoneId.systemDefault(), Locale.getDefault(Locale.Category.FORMAT),
            HttpURLConnection.getFollowRedirects(), Security.getProvider("probe"));
    }

    public static Object standardStreams() throws Exception {
        PrintStream before = System.err;
        ByteArrayOutputStream own = new ByteArrayOutputStream();
        System.setErr(new PrintStream(own, true));
        Thread.sleep(10);
        System.err.print("once");
        System.setErr(before);
        return List.of(own, System.in.read(), new FileInputStream(FileDescriptor.in).read());
    }

    public static Object process() throws Exception {
        RuntimeMXBean runtime = ManagementFactory.getRuntimeMXBean();
        long before = runtime.getUptime();
        Thread.sleep(100);
        long reflected = (Long) System.class.getMethod("currentTimeMillis").invoke(null);
        return List.of(runtime.getName().startsWith(ProcessHandle.current().pid() + "@"),
            runtime.getUptime() - before >= 99, Math.abs(reflected - System.currentTimeMillis()) < 60_000,
            Math.abs(runtime.getStartTime() + runtime.getUptime() - reflected) < 60_000);
    }

    /** The values differ from those of a plain JVM. The file makes them a part of the digest. */
    public static Object factsThatMustReplay() throws Exception {
        List<Object> facts = new ArrayList<>(List.of(ProcessHandle.current().info(), ProcessHandle.current(),
            ManagementFactory.getMemoryMXBean().getHeapMemoryUsage(), new Thread().threadId(), new ForkJoinPool(1),
            ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage(),
            ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime(),
            ManagementFactory.getClassLoadingMXBean().getLoadedClassCount(), List.of(FileCases.class.getMethods())));
        ManagementFactory.getGarbageCollectorMXBeans().forEach(it -> facts.add(it.getCollectionCount()));
        ManagementFactory.getMemoryPoolMXBeans().forEach(it -> facts.add(it.getUsage()));
        ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).forEach(it -> facts.add(it.getMemoryUsed()));
        for (String name : List.of("DRBG", "SHA1PRNG", "NativePRNG")) {
            facts.add(SecureRandom.getInstance(name).nextLong());
        }
        facts.add(java.util.random.RandomGenerator.of("Xoshiro256PlusPlus").nextLong());
        return Files.exists(Files.writeString(Path.of("facts"), facts.toString()));
    }

    /** RSA draws a blinding value at the first use of a key, and keeps it. Later random numbers show that. */
    public static Object signatureWithASeededKey() throws Exception {
        SecureRandom seeded = SecureRandom.getInstance("SHA1PRNG");
        seeded.setSeed(7);
        KeyPairGenerator keys = KeyPairGenerator.getInstance("RSA");
        keys.initialize(512, seeded);
        Signature signature = Signature.getInstance("SHA256withRSA");
        signature.initSign(keys.generateKeyPair().getPrivate());
        int hash = Arrays.hashCode(signature.sign());
        Files.writeString(Path.of("after signature"), UUID.randomUUID().toString());
        return hash;
    }

    public static Object managementBeans() throws Exception {
        MBeanServer server = ManagementFactory.getPlatformMBeanServer();
        ObjectName name = new ObjectName("probe:type=Answer");
        Object bean = new StandardMBean((IntSupplier) () -> 42, IntSupplier.class);
        ObjectName early = new ObjectName("probe:type=Early");
        return List.of(server.registerMBean(new MBeanServerDelegate(), early).getObjectName(),
            Ordinary.outcome(() -> server.registerMBean(new MBeanServerDelegate(), early)),
            server.getAttribute(server.registerMBean(bean, name).getObjectName(), "AsInt"),
            server.queryNames(new ObjectName("probe:*"), null).size(),
            server.getAttribute(new ObjectName("java.lang:type=Runtime"), "Pid").equals(ProcessHandle.current().pid()));
    }

    public static Object preferences() throws Exception {
        System.setProperty("java.util.prefs.userRoot", FileCases.folder().toString());
        Preferences root = Preferences.userRoot();
        root.putInt("starts", root.getInt("starts", 0) + 1);
        root.sync();
        return root.get("starts", "none");
    }

    public static Object shutdownHooks() {
        Thread hook = new Thread();
        Runtime.getRuntime().addShutdownHook(hook);
        return List.of(Runtime.getRuntime().removeShutdownHook(hook), Runtime.getRuntime().removeShutdownHook(hook));
    }
}
