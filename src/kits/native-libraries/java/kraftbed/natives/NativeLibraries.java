package kraftbed.natives;

import java.util.List;

/** A run cannot load native code, so the usual libraries of Kafka's users are loaded before the first run. */
public final class NativeLibraries {
    private static final List<String> LOADERS = List.of("com.github.luben.zstd.util.Native.load",
        "org.xerial.snappy.Snappy.getNativeLibraryVersion", "net.jpountz.lz4.LZ4Factory.fastestInstance",
        "net.jpountz.xxhash.XXHashFactory.fastestInstance", "org.rocksdb.RocksDB.loadLibrary");

    private NativeLibraries() { }

    public static void load() {
        LOADERS.forEach(NativeLibraries::callIfPresent);
    }

    /** Calls the static method with this full name, if the class path has its class. */
    public static void callIfPresent(String method) {
        String type = method.substring(0, method.lastIndexOf('.'));
        try {
            if (ClassLoader.getSystemResource(type.replace('.', '/') + ".class") != null) {
                Class.forName(type).getMethod(method.substring(type.length() + 1)).invoke(null);
            }
        } catch (ReflectiveOperationException | LinkageError e) {
            // Only the tests that need this library are affected, and each of them reports its own error.
            e.printStackTrace();
        }
    }
}
