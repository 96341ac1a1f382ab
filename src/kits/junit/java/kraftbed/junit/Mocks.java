package kraftbed.junit;

import static kraftbed.junit.AnyVersion.ask;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.lang.constant.ConstantDescs;
import java.lang.reflect.Field;
import java.util.Arrays;
import kraftbed.jvm.Boot;
import kraftbed.jvm.threads.Sim;
import kraftbed.jvm.threads.ThreadHooks;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;

/**
 * Mockito generates and changes classes once for the whole JVM. A run must not notice whether it is the first.
 *
 * <p>The class path may have any version of Mockito, or none, so this class names no type of Mockito.
 */
public final class Mocks {
    private static final String MAKER = "org.mockito.internal.creation.bytebuddy.";
    private static final String GENERATOR = MAKER + "TypeCachingBytecodeGenerator.";

    private Mocks() { }

    /** At its first use, Mockito gives the JVM a real file. */
    static void start() {
        if (ClassLoader.getSystemResource("org/mockito/cglib/core/ReflectUtils.class") != null) {
            // Mockito 1 calls ClassLoader.defineClass by reflection.
            Boot.openToClassPath("java.lang");
        }
        forget();
    }

    /** Mockito's table of mocks would keep the whole run alive. */
    static void forget() {
        try {
            Class.forName("org.mockito.internal.util.MockUtil");
            ask(Class.forName("org.mockito.Mockito").getMethod("framework").invoke(null), "clearInlineMocks");
        } catch (ReflectiveOperationException | IllegalStateException | LinkageError e) {
            // Mockito is absent, or of version 1. If it cannot start, each test with a mock reports that error.
            return;
        }
    }

    /** Newer releases only disable their mocks. With equal identity hashes, each entry slows all later runs down. */
    @Around(value = MAKER + "InlineDelegateByteBuddyMockMaker.clearAllMocks", isOptional = true)
    public static Object clear(Invocation call) throws Throwable {
        if (!Sim.isOn()) {
            Field mocks = call.receiver().getClass().getDeclaredField("mocks");
            mocks.setAccessible(true);
            ask(mocks.get(call.receiver()), "clear");
        }
        return call.proceed();
    }

    /** Mockito has no scheduling points, but another thread may call the mock just before the test verifies it. */
    @Around(value = "org.mockito.internal.verification.MockAwareVerificationMode.getMock", isOptional = true)
    public static Object verify(Invocation call) throws Throwable {
        ThreadHooks.handOver();
        return call.proceed();
    }

    @Around(value = {MAKER + "InlineDelegateByteBuddyMockMaker.createMockType",
        MAKER + "InlineByteBuddyMockMaker.createMockType", MAKER + "SubclassByteBuddyMockMaker.createMockType",
        GENERATOR + "mockClassStatic", GENERATOR + "mockClassConstruction"}, isOptional = true)
    public static Object generate(Invocation call) throws Throwable {
        Object wanted = call.arguments()[0];
        Class<?> type = (Class<?>) (wanted instanceof Class ? wanted : ask(wanted, "getTypeToMock"));
        Class.forName(type.getName(), true, type.getClassLoader());
        // The name seeds the random suffix of the generated class.
        return proceedShared(call, "a mock of " + (wanted == type ? type : Arrays.asList(type,
            ask(wanted, "getExtraInterfaces"), ask(wanted, "getSerializableMode"), ask(wanted, "isStripAnnotations"))));
    }

    @Around(value = "org.mockito.cglib.core.AbstractClassGenerator.create", isOptional = true)
    public static Object generateWithCglib(Invocation call) throws Throwable {
        return proceedShared(call, "a mock of Mockito 1");
    }

    /** The JVM verifies each class that an agent changes, and the kit's classes have no stack maps. */
    @Around(value = MAKER + "InlineBytecodeGenerator.transform", isOptional = true)
    public static Object addStackMaps(Invocation call) throws Throwable {
        if (!(call.proceed() instanceof byte[] changed)) {
            return null;
        }
        ClassLoader loader = call.arguments()[0] instanceof ClassLoader own ? own : ClassLoader.getSystemClassLoader();
        ClassHierarchyResolver classes = ClassHierarchyResolver.ofResourceParsing(loader)
            .orElse(_ -> ClassHierarchyResolver.ClassHierarchyInfo.ofClass(ConstantDescs.CD_Object));
        ClassFile files = ClassFile.of(
            ClassFile.ClassHierarchyResolverOption.of(classes), ClassFile.StackMapsOption.GENERATE_STACK_MAPS);
        ClassModel type = files.parse(changed);
        Probes.findTargets(type);
        return files.transformClass(type, ClassTransform.transformingMethodBodies(CodeTransform.ACCEPT_ALL));
    }

    private static Object proceedShared(Invocation call, String name) throws Throwable {
        Sim.beginShared(name);
        try {
            return call.proceed();
        } finally {
            Sim.endShared();
        }
    }
}
