package example;

import ch.qos.logback.classic.AsyncAppender;
import ch.qos.logback.classic.Logger;
import com.github.luben.zstd.Zstd;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import kotlinx.coroutines.BuildersKt;
import kotlinx.coroutines.DelayKt;
import kotlinx.coroutines.Dispatchers;
import kraftbed.kit.Core;
import kraftbed.kit.Node;
import kraftbed.kit.Server;
import kraftbed.kit.Workload;
import org.slf4j.LoggerFactory;
import scala.concurrent.ExecutionContext;

/** Libraries that keep threads or native code in their statics. */
public final class Adapter implements Server {
    private Adapter() { }

    /** With the property {@code preload}, it loads the native library as the manual says. */
    public static void main(String[] arguments) {
        if (Boolean.getBoolean("preload")) {
            zstd();
        }
        Workload<Node> idle = new Workload<>(machine -> machine).operation("nothing", 1, (machine, call) -> { });
        new Core("libraries", "1").workload(idle).serve(Adapter.class, node -> {
            for (Callable<?> each : List.<Callable<?>>of(Adapter::netty, Adapter::coroutines,
                Adapter::scalaPool, Adapter::asynchronousLog, Adapter::zstd)) {
                System.out.println("probe: " + each.call());
            }
            return new Adapter();
        });
    }

    private static String netty() throws Exception {
        ServerBootstrap echo =
            new ServerBootstrap().group(new NioEventLoopGroup(1)).channel(NioServerSocketChannel.class);
        echo.childHandler(new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext context, Object bytes) {
                context.writeAndFlush(bytes);
            }
        }).bind(7000).sync();
        try (Socket client = new Socket("localhost", 7000)) {
            client.getOutputStream().write(42);
            return "netty " + client.getInputStream().read();
        }
    }

    private static Object coroutines() throws Exception {
        return BuildersKt.<kotlin.Unit>runBlocking(Dispatchers.getDefault(), (scope, next) -> DelayKt.delay(30L, next));
    }

    private static String scalaPool() throws Exception {
        return CompletableFuture.supplyAsync(() -> "scala", ExecutionContext.global()).get();
    }

    /** The queue is shorter than the number of lines, so the appender's thread must run. */
    private static String asynchronousLog() {
        Logger root = (Logger) LoggerFactory.getLogger("ROOT");
        AsyncAppender queue = new AsyncAppender();
        queue.setContext(root.getLoggerContext());
        queue.setQueueSize(2);
        queue.addAppender(root.getAppender("console"));
        queue.start();
        root.addAppender(queue);
        IntStream.range(0, 9).forEach(line -> root.warn("line {}", line));
        return "logback " + Logger.class.getPackage().getImplementationVersion();
    }

    private static String zstd() {
        return "zstd " + Zstd.decompress(Zstd.compress(new byte[99]), 99).length;
    }
}
