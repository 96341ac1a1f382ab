package probe;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;

/** Statics and initializers. A node that saw those of another start would give other numbers. */
final class StaticCases {
    private static final List<String> ORDER = new ArrayList<>();

    private StaticCases() { }

    private interface Tables {
        Map<String, Integer> COUNTS = new HashMap<>();
        int[] CELL = {0};
        Object HIDDEN = List.of(new StringBuilder());
        IntSupplier NEXT = new AtomicInteger()::incrementAndGet;
    }

    private record Holder(long[] cell) {
        static final Holder ONE = new Holder(new long[1]);
    }

    @Retention(RetentionPolicy.RUNTIME)
    private @interface Uses {
        Registry value();
    }

    @Uses(Registry.SPECIAL)
    private enum Registry {
        PLAIN,
        SPECIAL {
            private int uses;

            @Override
            long use() {
                return super.use() + 10 * ++uses;
            }
        };

        private final List<Registry> self = new ArrayList<>(List.of(this));
        private long count;

        long use() {
            return ++count;
        }
    }

    private static final class Limits {
        static volatile int count;
        static String name = "first";
        static long big = 5;
    }

    public static Object mutableObjectsInFinalFields() {
        class User implements Tables { }
        return List.of(User.COUNTS.merge("a", 1, Integer::sum), ++Tables.CELL[0], Tables.NEXT.getAsInt(),
            ((StringBuilder) ((List<?>) Tables.HIDDEN).getFirst()).append('x'), ++Holder.ONE.cell[0]);
    }

    public static Object stateOfEnums() throws Exception {
        Registry special = Registry.class.getAnnotation(Uses.class).value();
        return List.of(special.use(), Registry.valueOf("PLAIN").use(), special == Registry.SPECIAL,
            special.self.remove(special), EnumSet.allOf(Registry.class),
            Registry.class.getDeclaredField("count").getLong(special));
    }

    public static Object initializersThatWaitOrReadFiles() throws Exception {
        class Slow {
            static final ExecutorService WORKER = Executors.newSingleThreadExecutor();
            static final int LENGTH = CompletableFuture.supplyAsync("five!"::length,
                CompletableFuture.delayedExecutor(20, TimeUnit.MILLISECONDS, WORKER)).join();
            static final String TEXT = Ordinary.must(() -> Files.readString(Path.of("server.conf")));
            static final String MODE = System.getProperty("mode");
        }
        Files.writeString(Path.of("server.conf"), "port=1");
        System.setProperty("mode", "strict");
        CompletableFuture<String> other = CompletableFuture.supplyAsync(() -> Slow.TEXT);
        return List.of(Slow.LENGTH, Slow.MODE, other.get());
    }

    public static Object orderOfInitializers() throws Exception {
        interface WithDefault {
            boolean IS_ADDED = ORDER.add("interface");

            default void nothing() { }
        }
        class Parent {
            static final boolean IS_ADDED = ORDER.add("parent");
        }
        class Child extends Parent implements WithDefault {
            static final boolean IS_ADDED = ORDER.add("child");
        }
        class Named {
            static final boolean IS_ADDED = ORDER.add("named");
        }
        class Called {
            static final boolean IS_ADDED = ORDER.add("called");

            static void nothing() { }
        }
        ORDER.add(Named.class.getSimpleName());
        new Child().nothing();
        Class.forName(Named.class.getName());
        Called.nothing();
        return ORDER;
    }

    public static Object failedInitializer() {
        class Broken {
            static final int NUMBER = Integer.parseInt("none");
        }
        return Ordinary.outcome(() -> Broken.NUMBER) + ", " + Ordinary.outcome(() -> Broken.NUMBER);
    }

    public static Object tableOfAnotherClassesConstants() {
        record State(Object identity) {
            static final State IDLE = new State(new Object());
            static int changes;
        }
        class Names {
            static final Map<State, String> ALL = Map.of(State.IDLE, "idle");
        }
        return Names.ALL.get(State.IDLE) + ++State.changes;
    }

    @SuppressWarnings("removal")
    public static Object reflectionAndHandles() throws Throwable {
        MethodHandles.Lookup lookup = MethodHandles.lookup();
        lookup.findStaticVarHandle(Limits.class, "count", int.class).getAndAdd(1);
        boolean isSet = lookup.findStaticVarHandle(Limits.class, "name", String.class).compareAndSet("first", "second");
        Field big = Limits.class.getDeclaredField("big");
        big.setLong(null, 2 * (long) lookup.unreflectGetter(big).invokeExact());
        Field single = sun.misc.Unsafe.class.getDeclaredField("theUnsafe");
        single.setAccessible(true);
        sun.misc.Unsafe unsafe = (sun.misc.Unsafe) single.get(null);
        unsafe.getAndAddLong(unsafe.staticFieldBase(big), unsafe.staticFieldOffset(big), 1);
        return List.of(Limits.count, isSet, Limits.name, Limits.big, Limits.class.getDeclaredFields().length,
            Limits.class.getDeclaredMethods().length);
    }

    public static Object executorBehindAnAbstractType() throws Exception {
        interface Global {
            Executor POOL = new ForkJoinPool(1);
        }
        return CompletableFuture.supplyAsync(() -> "runs", Global.POOL).get();
    }
}
