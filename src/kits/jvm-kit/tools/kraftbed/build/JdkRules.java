package kraftbed.build;

import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** The lists that say how the kit changes each class of the JDK. Classes have their internal names. */
final class JdkRules {
    /** These classes get a field for the runtime's {@code Mark}. */
    static final Set<String> MARKED =
        Set.of("java/lang/Thread", "java/lang/Class", "java/lang/ClassLoader", "java/lang/Enum", "java/util/Random");

    /** Like class initializers, these methods work once for the whole JVM, so they must not affect a run. */
    static final Set<String> RUN_ONCE = Set.of(
        "jdk/internal/loader/BuiltinClassLoader.findClassOnClassPathOrNull",
        "jdk/internal/loader/BuiltinClassLoader.findClassInModuleOrNull",
        "java/lang/invoke/MethodHandleNatives.linkCallSite",
        "java/lang/invoke/MethodHandleNatives.linkDynamicConstant",
        "java/lang/System$LoggerFinder.accessProvider",
        "java/io/ObjectStreamClass.lookup",
        "sun/reflect/annotation/AnnotationParser.parseEnumValue",
        "sun/security/jca/ProviderConfig.getProvider");

    /**
     * Fields of shared classes of which each process has a copy. The fields that a public {@code set} method assigns
     * need no entry, because {@link ProcessFields} finds them.
     */
    static final List<String> PROCESS_FIELDS = List.of(
        "java/lang/ThreadLocal.nextHashCode",
        "java/net/URL.handlers",
        "java/net/URLConnection.defaultCaching",
        "java/net/URLConnection.defaultUseCaches",
        "java/nio/file/spi/FileSystemProvider.installedProviders",
        "java/nio/file/spi/FileSystemProvider.loadingProviders",
        "java/security/Security.props",
        "java/time/zone/ZoneRulesProvider.PROVIDERS",
        "java/time/zone/ZoneRulesProvider.ZONES",
        "java/time/zone/ZoneRulesProvider.ZONE_IDS",
        "java/util/ResourceBundle.cacheList",
        "java/util/Timer.nextSerialNumber",
        "java/util/concurrent/Executors$DefaultThreadFactory.poolNumber",
        "java/util/zip/ZipFile$Source.files",
        "jdk/internal/misc/InnocuousThread.threadNumber",
        "jdk/internal/misc/Signal.handlers",
        "sun/security/jca/Providers.providerList");

    /** These modules are treated like libraries: with simulated monitors, and with statics for each process. */
    private static final Set<String> LIBRARIES = Set.of("java.logging", "java.naming", "java.net.http", "java.prefs",
        "java.rmi", "java.security.jgss", "java.security.sasl", "java.sql", "jdk.httpserver", "jdk.security.auth",
        "jdk.zipfs", "java.management.rmi");
    /** The same for the classes of other modules whose statics hold threads, sockets, files or random numbers. */
    private static final Pattern OWN_STATICS = Pattern.compile("java/io/DeleteOnExitHook"
        + "|java/lang/ApplicationShutdownHooks|java/util/SplittableRandom"
        + "|sun/awt/AppContext|javax/imageio/ImageIO|com/sun/imageio/stream/StreamCloser"
        + "|java/lang/management/ManagementFactory|javax/management/MBeanServer(Factory|Delegate)"
        + "|com/sun/jmx/(mbeanserver/MXBeanLookup|remote/internal/.*)"
        + "|jdk/internal/(random/.*|vm/ThreadContainers\\$RootContainer\\$.*)"
        + "|sun/net/www/(http/.*|protocol/(https?/.*|jar/Jar(FileFactory|URLConnection)))"
        + "|sun/nio/ch/(FileLockTable|Poller|ThreadPool.*|.*Asynchronous.*)"
        + "|sun/security/(provider/((AbstractDrbg|SecureRandom)\\$.*|ParameterCache)|rsa/RSACore"
        + "|ssl/(SSLContextImpl\\$Default|TrustStoreManager).*)");
    /** A thread can be suspended inside the monitors of these classes. No real thread contends for them. */
    private static final Pattern SIMULATED_MONITORS = Pattern.compile("sun/nio/ch/.*|java/nio/channels/.*"
        + "|sun/nio/cs/Stream.*|java/net/(Server)?Socket|java/lang/Throwable"
        + "|java/io/(Buffered|Piped|Print|Filter|ByteArrayOutputStream|DataOutputStream|Reader|Writer).*"
        + "|java/util/(Timer|Hashtable|Vector|Stack|Properties|concurrent/CopyOnWrite|zip/\\w+OutputStream).*"
        + "|javax/(management|net|security)/.*|com/sun/jmx/.*|sun/security/ssl/.*");
    /** Real threads use these too, so they enter both the simulated monitor and the real one. */
    private static final Pattern BOTH_MONITORS = Pattern.compile("java/lang/ClassLoader"
        + "|java/util/(concurrent/ConcurrentHashMap|Collections\\$Synchronized.*)");

    /** The native methods of these classes only compute, or manage the JVM's own objects, unless they have a hook. */
    private static final Pattern HARMLESS_CLASSES = Pattern.compile("java/io/ObjectStreamClass|java/util/zip/.*"
        + "|java/lang/(Class|ClassLoader|Double|Float|Module|NullPointerException|Object|Runtime|Stack.*|Str.*|System"
        + "|Thread|Throwable|VirtualThread|(invoke|ref|reflect)/.*)"
        + "|jdk/internal/((foreign|jimage|loader|perf|reflect|util|vm/vector)/.*|vm/(Continuation|ForeignLinker).*"
        + "|misc/(CDS|PreviewFeatures|ScopedMemoryAccess|Unsafe|VM))"
        + "|com/sun/imageio/.*|sun/awt/image/.*|sun/java2d/(SurfaceData|(cmm|loops|pipe)/.*)"
        + "|jdk/jfr/.*|sun/instrument/.*|sun/nio/ch/NativeSocketAddress");
    /** These native methods give facts of the platform, as do all that a class initializer calls. */
    private static final Pattern HARMLESS_METHODS = Pattern.compile("fdVal|setfdVal|fdLimit|iovMax|writevMax|getcwd"
        + "|initIDs|getHandle|getAppend|allocationGranularity0|get(Lower|Upper)0|(should|can)[A-Z]\\w+|findSignal0"
        + "|\\w*(Supported|Available)0?|supportPendingSignals0|getMemory(Pools|Managers)0|get(All|Internal)?Flag\\w+");
    /** In a node, the counters of these classes are zero, and their switches have no effect. */
    private static final Pattern COUNTERS = Pattern.compile("sun/management/.*|sun/rmi/transport/GC"
        + "|com/sun/management/internal/(Garbage|Gc|OperatingSystem).*");

    private JdkRules() { }

    static boolean hasOwnStatics(String name) {
        return LIBRARIES.contains(Jdk.moduleOf(name)) || OWN_STATICS.matcher(name).matches();
    }

    static boolean hasSimulatedMonitors(String name) {
        return hasOwnStatics(name) || SIMULATED_MONITORS.matcher(name).matches();
    }

    static boolean hasBothMonitors(String name) {
        return BOTH_MONITORS.matcher(name).matches();
    }

    /** A generated resource bundle only lists strings. The bundles have most of the JDK's constants. */
    static boolean isText(ClassModel type) {
        return Bytecode.parentOf(type).endsWith("Bundle") && type.methods().stream()
            .allMatch(it -> it.methodName().equalsString("<init>") || it.methodName().equalsString("getContents"));
    }

    /** Whether a node may call the real native method. No other one is reached, in any module. */
    static boolean isHarmless(String owner, MethodModel method) {
        return HARMLESS_CLASSES.matcher(owner).matches() || HARMLESS_METHODS.matcher(method.methodName()).matches();
    }

    static boolean isCounter(String owner) {
        return COUNTERS.matcher(owner).matches();
    }
}
