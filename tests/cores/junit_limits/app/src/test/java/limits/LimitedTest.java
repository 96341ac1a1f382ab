package limits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.awt.image.BufferedImage;
import java.io.File;
import java.lang.management.ManagementFactory;
import java.lang.ref.SoftReference;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.FileSystems;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Each test fails under kraftbed, because of one limit. */
class LimitedTest {
    @Test
    void computes() throws Exception {
        long start = System.currentTimeMillis();
        assertTrue(new Random().doubles(200_000).sum() > 0 && System.currentTimeMillis() > start);
    }

    @Test
    void measuresCpuTime() throws Exception {
        assertTrue(ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() > 0);
    }

    @Test
    void protectsAFile() throws Exception {
        File file = File.createTempFile("protected", null);
        assertTrue(file.setReadOnly() && !file.canWrite());
    }

    @Test
    void losesASoftReference() throws Exception {
        var soft = new SoftReference<>(new Object());
        System.gc();
        assertNull(soft.get());
    }

    @Test
    void hashesArrays() throws Exception {
        assertTrue(new int[0].hashCode() != new int[0].hashCode());
    }

    @Test
    void printsArrays() throws Exception {
        assertNotEquals(new int[0].toString(), new int[0].toString());
    }

    @Test
    void asksForALogLevel() throws Exception {
        assertFalse(LoggerFactory.getLogger(Unit.class).isDebugEnabled());
    }

    @Test
    void asksForItsModule() throws Exception {
        assertEquals("limits", Unit.class.getModule().getName());
    }

    @Test
    void readsOutsideTheProject() throws Exception {
        assertTrue(new File("../../outside.txt").exists());
    }

    @Test
    void looksUpAHost() throws Exception {
        assertNotNull(InetAddress.getByName("database.test"));
    }

    @Test
    void listensWithIpv6() throws Exception {
        ServerSocketChannel.open().bind(new InetSocketAddress("::1", 0)).close();
    }

    @Test
    void readsAPipeAtOnce() throws Exception {
        Pipe pipe = Pipe.open();
        pipe.source().configureBlocking(false);
        pipe.sink().write(ByteBuffer.allocate(1));
        assertEquals(1, pipe.source().read(ByteBuffer.allocate(1)));
    }

    @Test
    void stopsAThread() throws Exception {
        Thread.class.getMethod("stop").invoke(new Thread());
    }

    @Test
    void loadsALibrary() throws Exception {
        System.loadLibrary("absent");
    }

    @Test
    void drawsText() throws Exception {
        new BufferedImage(9, 9, BufferedImage.TYPE_INT_RGB).createGraphics().drawString("a", 0, 9);
    }

    @Test
    void watchesAFolder() throws Exception {
        FileSystems.getDefault().newWatchService().close();
    }
}
