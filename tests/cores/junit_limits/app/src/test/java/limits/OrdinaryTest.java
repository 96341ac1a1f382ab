package limits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import java.awt.Color;
import java.awt.image.BufferedImage;
import java.beans.Introspector;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamClass;
import java.io.PrintStream;
import java.io.RandomAccessFile;
import java.io.Serializable;
import java.io.StringReader;
import java.io.StringWriter;
import java.lang.management.ManagementFactory;
import java.lang.ref.Cleaner;
import java.lang.ref.PhantomReference;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.SoftReference;
import java.lang.ref.WeakReference;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.AsynchronousServerSocketChannel;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.text.NumberFormat;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.prefs.Preferences;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import javax.imageio.ImageIO;
import javax.management.NotCompliantMBeanException;
import javax.management.ObjectName;
import javax.net.ssl.SSLContext;
import javax.tools.ToolProvider;
import javax.xml.transform.TransformerFactory;
import javax.xml.transform.stream.StreamResult;
import javax.xml.transform.stream.StreamSource;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xml.sax.InputSource;

/** Each test passes on a plain JVM, and must pass with each seed. */
class OrdinaryTest {
    @TempDir
    Path temporary;

    static final class Account implements Serializable {
        static int opened;

        synchronized void close() { }

        void close(int days) { }
    }

    static final class Constants {
        static final Object NONE = new Object();
    }

    private Path file(String name) throws IOException {
        return Files.writeString(temporary.resolve(name), name);
    }

    private static int recurse() {
        return recurse() + 1;
    }

    @Test
    void readsTheProject() throws Exception {
        assertEquals("red\n", Files.readString(Path.of("data/colors.txt")));
        assertEquals("round\n", Files.readString(new File("../sibling/shapes.txt").getCanonicalFile().toPath()));
        assertEquals(6, new File(System.getProperty("user.dir"), "target/test-classes/sizes.txt").length());
        assertTrue(Files.readString(Path.of("src/main/java/module-info.java")).startsWith("module"));
    }

    @Test
    void readsALargeFile() throws Exception {
        try (var file = new RandomAccessFile("data/large", "r")) {
            file.seek((3L << 30) - 1);
            assertEquals(List.of(0, -1), List.of(file.read(), file.read()));
        }
    }

    @Test
    void followsRealLinks() throws Exception {
        assertEquals(Path.of("../../sibling"), Files.readSymbolicLink(Path.of("data/inside")));
        assertEquals("round\n", Files.readString(Path.of("data/inside/shapes.txt")));
        assertEquals("far\n", Files.readString(Path.of("data/outside")));
    }

    @Test
    void mapsAFileOfTheProject() throws Exception {
        try (var file = FileChannel.open(Path.of("data/colors.txt"))) {
            assertEquals('e', file.map(FileChannel.MapMode.READ_ONLY, 0, 4).get(1));
        }
    }

    @Test
    void writesBesideAResource() throws Exception {
        Path added = Path.of(getClass().getResource("/sizes.txt").toURI()).resolveSibling("added.txt");
        Files.writeString(added, "a", StandardOpenOption.CREATE_NEW);
        assertEquals('a', getClass().getResourceAsStream("/added.txt").read());
        Files.delete(added);
    }

    @Test
    void hasAHomeAndATemporaryFolder() throws Exception {
        assertTrue(new File(System.getProperty("user.home")).isDirectory());
        assertTrue(File.createTempFile("some", null).delete());
    }

    @Test
    void makesSymbolicLinks() throws Exception {
        Path link = Files.createSymbolicLink(temporary.resolve("link"), Path.of("target"));
        assertTrue(Files.notExists(link) && Files.exists(link, LinkOption.NOFOLLOW_LINKS));
        Files.writeString(link, "a");
        assertEquals("target", link.toFile().getCanonicalFile().getName());
        assertTrue(Files.isSymbolicLink(Files.copy(link, temporary.resolve("copy"), LinkOption.NOFOLLOW_LINKS)));
        assertThrows(IOException.class, () -> Files.newByteChannel(link, LinkOption.NOFOLLOW_LINKS));
        Files.delete(link);
        assertEquals("a", Files.readString(temporary.resolve("target")));
    }

    @Test
    void refusesALoopOfLinks() throws Exception {
        Path link = Files.createSymbolicLink(temporary.resolve("loop"), Path.of("loop"));
        assertThrows(FileSystemException.class, link::toRealPath);
        Files.delete(link);
    }

    @Test
    void makesHardLinks() throws Exception {
        assertEquals(2, Files.getAttribute(Files.createLink(temporary.resolve("b"), file("a")), "unix:nlink"));
    }

    @Test
    void copiesAttributes() throws Exception {
        Path file = Files.setPosixFilePermissions(file("a"), PosixFilePermissions.fromString("rwxr-----"));
        Files.setLastModifiedTime(file, FileTime.from(5_000_001, TimeUnit.MICROSECONDS));
        Path copy = Files.copy(file, temporary.resolve("b"), StandardCopyOption.COPY_ATTRIBUTES);
        assertTrue(Files.isExecutable(copy));
        assertEquals(5_000_001, Files.getLastModifiedTime(copy).to(TimeUnit.MICROSECONDS));
    }

    @Test
    void knowsOwnersAndStores() throws Exception {
        assertEquals(System.getProperty("user.name"), Files.getOwner(file("a")).getName());
        assertTrue(Files.getFileStore(Path.of(".")).getUsableSpace() > 0);
    }

    @Test
    void listsStores() throws Exception {
        assertTrue(FileSystems.getDefault().getFileStores().iterator().hasNext());
    }

    @Test
    void knowsContentTypes() throws Exception {
        assertEquals("text/html", Files.probeContentType(file("a.html")));
    }

    @Test
    void locksFiles() throws Exception {
        try (var file = FileChannel.open(file("a"), StandardOpenOption.WRITE)) {
            assertTrue(file.lock().isValid());
            assertThrows(OverlappingFileLockException.class, file::tryLock);
        }
    }

    @Test
    void readsAsynchronously() throws Exception {
        try (var file = AsynchronousFileChannel.open(file("abc"))) {
            assertEquals(3, file.read(ByteBuffer.allocate(8), 0).get());
        }
    }

    @Test
    void writesZipFiles() throws Exception {
        try (var zip = FileSystems.newFileSystem(temporary.resolve("a.zip"), Map.of("create", true))) {
            Files.copy(Path.of("data/colors.txt"), zip.getPath("entry"));
        }
        assertEquals(4, new ZipFile(temporary.resolve("a.zip").toFile()).getEntry("entry").getSize());
    }

    @Test
    void readsTheJdk() throws Exception {
        assertTrue(Files.size(Path.of(URI.create("jrt:/java.base/java/lang/Object.class"))) > 0);
    }

    @Test
    void servesHttp() throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress("localhost", 0), 0);
        server.createContext("/", exchange -> exchange.sendResponseHeaders(204, -1));
        server.start();
        URI address = URI.create("http://localhost:" + server.getAddress().getPort());
        assertEquals(204, ((HttpURLConnection) address.toURL().openConnection()).getResponseCode());
        assertEquals(204, HttpClient.newHttpClient()
            .send(HttpRequest.newBuilder(address).build(), HttpResponse.BodyHandlers.discarding()).statusCode());
        server.stop(0);
    }

    @Test
    void connectsAsynchronously() throws Exception {
        try (var server = AsynchronousServerSocketChannel.open().bind(new InetSocketAddress("localhost", 0))) {
            AsynchronousSocketChannel.open().connect(server.getLocalAddress()).get();
            assertTrue(server.accept().get().isOpen());
        }
    }

    @Test
    void timesOutAtASocket() throws Exception {
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            server.setSoTimeout(5);
            assertThrows(SocketTimeoutException.class, server::accept);
        }
    }

    @Test
    void knowsItsInterfaces() throws Exception {
        assertTrue(NetworkInterface.getByInetAddress(InetAddress.getByName("localhost")).isLoopback());
    }

    @Test
    void beginsAHandshake() throws Exception {
        var engine = SSLContext.getDefault().createSSLEngine();
        engine.setUseClientMode(true);
        assertTrue(engine.wrap(ByteBuffer.allocate(0), ByteBuffer.allocate(1 << 15)).bytesProduced() > 0);
    }

    @Test
    void readsClocks() throws Exception {
        assertTrue(System.nanoTime() < System.nanoTime() && Instant.now().isBefore(Instant.now()));
        assertTrue(new File("data").lastModified() <= System.currentTimeMillis());
        assertTrue(ManagementFactory.getRuntimeMXBean().getUptime() >= 0);
    }

    @Test
    void knowsLocalesAndZones() throws Exception {
        assertEquals("1.234,5", NumberFormat.getInstance(Locale.GERMANY).format(1234.5));
        assertEquals("JPY", Currency.getInstance(Locale.JAPAN).getCurrencyCode());
        assertEquals(9, Instant.EPOCH.atZone(ZoneId.of("Asia/Tokyo")).getHour());
        assertEquals(2, "\u3042".getBytes("Shift_JIS").length);
    }

    @Test
    void refusesAnObjectThatIsNoBean() throws Exception {
        assertThrows(NotCompliantMBeanException.class,
            () -> ManagementFactory.getPlatformMBeanServer().registerMBean(this, new ObjectName("a:b=c")));
    }

    @Test
    void seesItsMembers() throws Exception {
        assertEquals(Modifier.SYNCHRONIZED, Account.class.getDeclaredMethod("close").getModifiers());
        assertEquals(0, Account.class.getDeclaredMethod("close", int.class).getModifiers());
        assertEquals(3, Account.class.getDeclaredMethods().length + Account.class.getDeclaredFields().length);
    }

    @Test
    void keepsTheDefaultSerialVersion() throws Exception {
        assertEquals(-8012204097806655268L, ObjectStreamClass.lookup(Account.class).getSerialVersionUID());
    }

    @Test
    void serializesALambda() throws Exception {
        var bytes = new ByteArrayOutputStream();
        new ObjectOutputStream(bytes).writeObject((Runnable & Serializable) () -> { });
        var input = new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray()));
        assertTrue(input.readObject() instanceof Runnable);
    }

    @Test
    void seesItsStack() throws Exception {
        assertEquals("seesItsStack", new Throwable().getStackTrace()[0].getMethodName());
        assertEquals("seesItsStack", Thread.currentThread().getStackTrace()[1].getMethodName());
        assertEquals("seesItsStack", StackWalker.getInstance().walk(Stream::findFirst).get().getMethodName());
    }

    @Test
    void overflowsItsStack() throws Exception {
        assertThrows(StackOverflowError.class, OrdinaryTest::recurse);
    }

    @Test
    void loadsAClassAgain() throws Exception {
        var loader = new URLClassLoader(new URL[] {new File("target/classes").toURI().toURL()}, null);
        assertEquals(loader, loader.loadClass("limits.Unit").getClassLoader());
    }

    @Test
    void makesAProxy() throws Exception {
        Object unit = Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Unit.class}, (a, b, c) -> "");
        assertEquals("", ((Unit) unit).symbol());
    }

    @Test
    void compiles() throws Exception {
        Path source = Files.writeString(temporary.resolve("A.java"), "class A { }");
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, "-cp", "data", source.toString()));
    }

    @Test
    void tellsObjectsApart() throws Exception {
        Object object = new Object();
        assertNotEquals(object.toString(), new Object().toString());
        assertNotEquals(new Account().hashCode(), new Account().hashCode());
        assertEquals(System.identityHashCode(object), Set.of(object).hashCode());
        // The digest has the time, and so shows whether the hashes replay.
        Thread.sleep((Constants.NONE.hashCode() ^ new Object().hashCode()) % 100);
    }

    @Test
    void collectsGarbage() throws Exception {
        var queue = new ReferenceQueue<>();
        var phantom = new PhantomReference<>(new Object(), queue);
        var map = new WeakHashMap<Object, String>(Map.of(new Object(), "lost", queue, "kept"));
        var soft = new SoftReference<>(new Object());
        System.gc();
        assertEquals(phantom, queue.remove());
        assertEquals(List.of("kept"), new ArrayList<>(map.values()));
        assertNotNull(soft.get());
        Reference.reachabilityFence(queue);
    }

    @Test
    void collectsTheValuesOfAnEndedThread() throws Exception {
        ThreadLocal<Object> local = ThreadLocal.withInitial(Object::new);
        var value = new CompletableFuture<WeakReference<Object>>();
        Thread thread = new Thread(() -> value.complete(new WeakReference<>(local.get())));
        thread.start();
        thread.join();
        System.gc();
        assertTrue(value.get().refersTo(null) && !thread.isAlive());
    }

    @Test
    void cleans() throws Exception {
        var cleaned = new CountDownLatch(1);
        Cleaner.create().register(new Object(), cleaned::countDown);
        System.gc();
        assertTrue(cleaned.await(1, TimeUnit.MINUTES));
    }

    @Test
    void capturesItsOutput() throws Exception {
        PrintStream before = System.out;
        var bytes = new ByteArrayOutputStream();
        System.setOut(new PrintStream(bytes));
        System.out.print("a");
        System.setOut(before);
        assertEquals("a", bytes.toString());
    }

    @Test
    void interruptsASleep() throws Exception {
        Thread.currentThread().interrupt();
        assertEquals("sleep interrupted", assertThrows(InterruptedException.class, () -> Thread.sleep(1)).getMessage());
    }

    @Test
    void runsInAnOrdinaryThread() throws Exception {
        assertFalse(Thread.currentThread().isDaemon());
        assertEquals(getClass().getClassLoader(), Thread.currentThread().getContextClassLoader());
        assertEquals(45, IntStream.range(0, 10).parallel().sum());
    }

    @Test
    void readsXml() throws Exception {
        var xml = new InputSource(new StringReader("<a b='c'/>"));
        assertEquals("c", XPathFactory.newInstance().newXPath().evaluate("/a/@b", xml));
    }

    @Test
    void transformsXml() throws Exception {
        String style = "<b xsl:version='1.0' xmlns:xsl='http://www.w3.org/1999/XSL/Transform'/>";
        var text = new StringWriter();
        TransformerFactory.newInstance().newTransformer(new StreamSource(new StringReader(style)))
            .transform(new StreamSource(new StringReader("<a/>")), new StreamResult(text));
        assertTrue(text.toString().endsWith("<b/>"));
    }

    @Test
    void keepsPreferences() throws Exception {
        Preferences.userRoot().putInt("a", 1);
        Preferences.userRoot().sync();
        assertEquals(1, Preferences.userRoot().getInt("a", 0));
    }

    @Test
    void recognizesAnIdleThreadByItsStack() throws Exception {
        Thread idle = new Thread(() -> LockSupport.parkNanos(Long.MAX_VALUE / 4));
        idle.start();
        while (idle.getState() != Thread.State.TIMED_WAITING) {
            Thread.sleep(1);
        }
        StackTraceElement[] stack = idle.getStackTrace();
        assertEquals("park parkNanos", stack[0].getMethodName() + " " + stack[1].getMethodName());
    }

    public static final class Isolated {
        private static int calls;

        public static synchronized int count() {
            return ++calls;
        }
    }

    @Test
    void isolatesAClass() throws Exception {
        URL classes = Isolated.class.getProtectionDomain().getCodeSource().getLocation();
        try (var loader = new URLClassLoader(new URL[] {classes}) {
            @Override
            public synchronized Class<?> loadClass(String name) throws ClassNotFoundException {
                return name.startsWith("java.") ? super.loadClass(name) : findClass(name);
            }
        }) {
            Isolated.count();
            assertEquals(1, loader.loadClass(Isolated.class.getName()).getMethod("count").invoke(null));
            assertFalse(Thread.holdsLock(loader));
        }
    }

    @Test
    void inspectsABean() throws Exception {
        assertEquals("alpha", Introspector.getBeanInfo(Color.class).getPropertyDescriptors()[1].getName());
    }

    @Test
    void writesAndReadsImages() throws Exception {
        for (String format : List.of("png", "jpg", "gif")) {
            var bytes = new ByteArrayOutputStream();
            assertTrue(ImageIO.write(new BufferedImage(3, 5, BufferedImage.TYPE_INT_RGB), format, bytes));
            assertEquals(5, ImageIO.read(new ByteArrayInputStream(bytes.toByteArray())).getHeight());
        }
    }

    @Test
    void draws() throws Exception {
        var image = new BufferedImage(9, 9, BufferedImage.TYPE_INT_RGB);
        image.createGraphics().fillOval(0, 0, 9, 9);
        assertEquals(Color.WHITE.getRGB(), image.getRGB(4, 4));
    }
}
