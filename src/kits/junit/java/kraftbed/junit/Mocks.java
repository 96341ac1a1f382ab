package kraftbed.junit;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.lang.constant.ConstantDescs;
import java.lang.reflect.Field;
import java.util.List;
import kraftbed.jvm.threads.Sim;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;
import org.mockito.Mockito;
import org.mockito.internal.util.concurrent.WeakConcurrentMap;
import org.mockito.mock.MockCreationSettings;

/** Mockito generates and changes classes once for the whole JVM. A run must not notice whether it is the first. */
public final class Mocks {
    private static final String MAKER = "org.mockito.internal.creation.bytebuddy.";
    private static final String GENERATOR = MAKER + "TypeCachingBytecodeGenerator.";

    private Mocks() { }

    /** Mockito's table of mocks would keep the whole run alive. The first call also starts Mockito. */
    public static void forget() {
        Mockito.framework().clearInlineMocks();
    }

    /** Newer releases only disable their mocks. With equal identity hashes, each entry slows all later runs down. */
    @Around(value = MAKER + "InlineDelegateByteBuddyMockMaker.clearAllMocks", isOptional = true)
    public static Object clear(Invocation call) throws Throwable {
        if (!Sim.isOn()) {
            Field mocks = call.receiver().getClass().getDeclaredField("mocks");
            mocks.setAccessible(true);
            ((WeakConcurrentMap<?, ?>) mocks.get(call.receiver())).clear();
        }
        return call.proceed();
    }

    @Around(value = {MAKER + "InlineDelegateByteBuddyMockMaker.createMockType",
        MAKER + "InlineByteBuddyMockMaker.createMockType", MAKER + "SubclassByteBuddyMockMaker.createMockType",
        GENERATOR + "mockClassStatic", GENERATOR + "mockClassConstruction"}, isOptional = true)
    public static Object generate(Invocation call) throws Throwable {
        Object wanted = call.arguments()[0];
        Class<?> type = wanted instanceof MockCreationSettings<?> mock ? mock.getTypeToMock() : (Class<?>) wanted;
        Class.forName(type.getName(), true, type.getClassLoader());
        // The name seeds the random suffix of the generated class.
        Sim.beginShared("a mock of " + (wanted instanceof MockCreationSettings<?> mock ? List.of(type,
            mock.getExtraInterfaces(), mock.getSerializableMode(), mock.isStripAnnotations()) : type));
        try {
            return call.proceed();
        } finally {
            Sim.endShared();
        }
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
}
