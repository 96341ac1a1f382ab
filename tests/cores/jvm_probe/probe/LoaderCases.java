package probe;

import java.lang.classfile.ClassFile;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Field;
import java.util.List;
import java.util.function.LongSupplier;

/** Classes that the kit's build cannot see. */
public final class LoaderCases {
    /** Public, because a class of another loader uses it. */
    public static int uses;

    private LoaderCases() { }

    /** Another loader defines a copy of this class. */
    public static final class Plugin implements LongSupplier {
        private static int calls;

        @Override
        public synchronized long getAsLong() {
            uses += ++calls;
            return System.currentTimeMillis();
        }
    }

    public static Object ownClassLoader() throws Exception {
        byte[] bytes = LoaderCases.class.getResourceAsStream("LoaderCases$Plugin.class").readAllBytes();
        Class<?> copy = new ClassLoader() {
            private final Class<?> type = defineClass(null, bytes, 0, bytes.length);
        }.type;
        long time = ((LongSupplier) copy.getConstructor().newInstance()).getAsLong();
        return (Math.abs(time - System.currentTimeMillis()) < 60_000) + " " + uses;
    }

    /** Libraries that generate code read the JDK's class files. */
    public static Object classFileOfJdk() throws Exception {
        return ClassFile.of().parse(Thread.class.getResourceAsStream("Thread.class").readAllBytes()).thisClass().name();
    }

    public static Object generatedClass() throws Exception {
        String before = Ordinary.outcome(() -> Class.forName("probe.Generated"));
        byte[] bytes = ClassFile.of().build(ClassDesc.of("probe.Generated"),
            type -> type.withField("count", ConstantDescs.CD_int, ClassFile.ACC_STATIC));
        Field count = MethodHandles.lookup().defineClass(bytes).getDeclaredField("count");
        count.setInt(null, count.getInt(null) + 1);
        return List.of(before, Class.forName("probe.Generated"), count.get(null));
    }
}
