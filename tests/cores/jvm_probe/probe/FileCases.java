package probe;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandles;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

/** Files beyond those of {@link FileCalls}: attributes, errors, devices, archives and other ways to write. */
final class FileCases {
    private static final OpenOption[] OPEN =
        {StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE};

    private FileCases() { }

    static Path folder() throws IOException {
        return Files.createTempDirectory(Path.of("."), "");
    }

    public static Object textsOfErrors() throws Exception {
        Path file = Files.createFile(folder().resolve("file"));
        return Stream.<Callable<?>>of(() -> new FileInputStream(file.getParent().toFile()),
            () -> Files.createFile(file.resolve("below")), () -> new FileInputStream(file + "2"),
            () -> Files.createFile(file.resolveSibling("n".repeat(300))))
            .map(call -> Ordinary.outcome(call).replaceAll("\\./\\S*", "")).toList();
    }

    public static Object attributes() throws Exception {
        Path folder = Files.setLastModifiedTime(folder(), FileTime.fromMillis(5000));
        Path key = Files.createFile(
            folder.resolve("key"), PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        BasicFileAttributes times = Files.readAttributes(key, BasicFileAttributes.class);
        return List.of(PosixFilePermissions.toString(Files.getPosixFilePermissions(key)),
            PosixFilePermissions.toString(Files.getPosixFilePermissions(folder)), Files.isExecutable(key),
            key.toFile().canExecute(), key.toFile().setExecutable(true) && Files.isExecutable(key),
            Stream.of(Files.getLastModifiedTime(folder), times.lastAccessTime(), times.creationTime())
                .map(time -> Math.abs(System.currentTimeMillis() - time.toMillis()) < 60_000).toList());
    }

    public static Object devices() throws Exception {
        try (InputStream random = new FileInputStream("/dev/urandom");
                InputStream zeros = Files.newInputStream(Path.of("/dev/zero"))) {
            Path nothing = Files.write(Path.of("/dev/null"), random.readNBytes(4));
            return List.of(random.readNBytes(9).length, zeros.read(), Files.readAllBytes(nothing).length,
                Files.isRegularFile(nothing));
        }
    }

    public static Object asynchronousFile() throws Exception {
        try (AsynchronousFileChannel file = AsynchronousFileChannel.open(folder().resolve("file"), OPEN)) {
            return file.write(ByteBuffer.allocate(9), 3).get() + " " + file.size();
        }
    }

    /** All nodes have the same name, inode and time, by which the JDK remembers open archives. */
    public static Object archives() throws Exception {
        Path file = Path.of("snapshot.zip");
        Files.deleteIfExists(file);
        String own = UUID.randomUUID().toString();
        try (var zip = FileSystems.newFileSystem(URI.create("jar:" + file.toUri()), Map.of("create", true))) {
            Files.writeString(zip.getPath(own), "text");
            Thread.sleep(20);
        }
        try (ZipFile zip = new ZipFile(Files.setLastModifiedTime(file, FileTime.fromMillis(0)).toFile())) {
            Thread.sleep(50);
            return Math.abs(zip.getEntry(own).getTime() - System.currentTimeMillis()) < 60_000;
        }
    }

    public static Object writesToMappings() throws Exception {
        Path path = Files.writeString(folder().resolve("file"), "......");
        try (FileChannel file = FileChannel.open(path, OPEN); Arena arena = Arena.ofConfined()) {
            MethodHandles.byteBufferViewVarHandle(short[].class, ByteOrder.BIG_ENDIAN)
                .set(file.map(FileChannel.MapMode.READ_WRITE, 0, 6), 2, (short) 0x4142);
            file.map(FileChannel.MapMode.READ_WRITE, 0, 6, arena).set(ValueLayout.JAVA_BYTE, 0, (byte) 's');
        }
        return Files.readString(path);
    }

    public static Object copyFromClassPath() throws Exception {
        Path original = Path.of(FileCases.class.getResource("FileCases.class").toURI());
        return Files.mismatch(original, Files.copy(original, folder().resolve("copy")));
    }
}
