package kraftbed.natives;

import java.io.File;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import kraftbed.jvm.threads.Sim;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;
import kraftbed.kit.Node;

/**
 * Gives each RocksDB store of Kafka Streams a file system in memory, because the native code would write the real disk.
 *
 * <p>A file in the simulated folder of the store names that file system. So the data outlives a kill, and is gone when
 * the folder is. A kill loses the memtables, or comes just after their flush.
 */
public final class RocksStores {
    private static final String STORES = "org.apache.kafka.streams.state.internals.";

    private final List<Object> fileSystems = new ArrayList<>();

    private RocksStores() { }

    @Around(value = {STORES + "RocksDBStore.openRocksDB", STORES + "RocksDBTimestampedStore.openRocksDB",
        STORES + "RocksDBTimestampedStoreWithHeaders.openRocksDB"}, isOptional = true)
    public static Object open(Invocation call) throws Throwable {
        Object store = call.receiver();
        Object files = ofRun().fileSystemOf(((File) field(store, "dbDir")).toPath());
        // Streams' subclass of Options passes the call on to other options, but RocksDB reads both objects.
        Object options = field(store, "userSpecifiedOptions");
        Method setter = rocks("Options").getMethod("setEnv", rocks("Env"));
        setter.invoke(options, files);
        MethodHandles.privateLookupIn(rocks("Options"), MethodHandles.lookup())
            .unreflectSpecial(setter, rocks("Options")).invoke(options, files);
        boolean losesMemtables = ThreadLocalRandom.current().nextBoolean();
        Sim.process().afterEnd(() -> close(store, losesMemtables));
        return call.proceed();
    }

    private Object fileSystemOf(Path folder) throws ReflectiveOperationException, IOException {
        File index = folder.resolve("IN_MEMORY").toFile();
        if (index.length() == 0) {
            Object real = rocks("Env").getMethod("getDefault").invoke(null);
            fileSystems.add(rocks("RocksMemEnv").getConstructor(rocks("Env")).newInstance(real));
            Files.writeString(index.toPath(), Integer.toString(fileSystems.size() - 1));
        }
        return fileSystems.get(Integer.parseInt(Files.readString(index.toPath())));
    }

    /** The native database would outlive its process, and keep its lock. */
    private static void close(Object store, boolean losesMemtables) {
        try {
            if (field(store, "db") instanceof AutoCloseable database
                && (boolean) rocks("RocksDB").getMethod("isOwningHandle").invoke(database)) {
                Object builder = rocks("MutableDBOptions").getMethod("parse", String.class)
                    .invoke(null, "avoid_flush_during_shutdown=" + losesMemtables);
                rocks("RocksDB").getMethod("setDBOptions", rocks("MutableDBOptions"))
                    .invoke(database, builder.getClass().getMethod("build").invoke(builder));
                database.close();
            }
        } catch (Exception e) {
            throw new IllegalStateException("a RocksDB store cannot be closed after its process", e);
        }
    }

    /** The run of a JUnit test has one process, and no node. */
    private static RocksStores ofRun() {
        return Node.current() instanceof Node node ? node.shared(RocksStores.class, RocksStores::new)
            : Sim.process().attachment(RocksStores.class, RocksStores::new);
    }

    private static Class<?> rocks(String name) throws ClassNotFoundException {
        return Class.forName("org.rocksdb." + name);
    }

    private static Object field(Object store, String name) throws ReflectiveOperationException {
        Field field =
            Class.forName(STORES + "RocksDBStore", false, store.getClass().getClassLoader()).getDeclaredField(name);
        field.setAccessible(true);
        return field.get(store);
    }
}
