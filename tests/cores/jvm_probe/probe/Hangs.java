package probe;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import kraftbed.kit.Call;
import kraftbed.kit.Core;
import kraftbed.kit.Node;
import kraftbed.kit.Store;

/** Code that never ends. Its {@code main} is a core of its own: a store that answers no write, and never stops. */
public final class Hangs implements Store {
    private static final int PORT = 7000;

    private Hangs() { }

    public static void main(String[] arguments) {
        new Core("hanging-store", "1").serve(Hangs.class, node -> new Hangs());
    }

    static void readUnderLock() throws IOException, InterruptedException {
        try (ServerSocket silent = new ServerSocket(PORT)) {
            new Thread(() -> Ordinary.outcome(() -> ask(silent.getLocalPort())), "asker").start();
            Thread.sleep(100);
            ask(PORT);
        }
    }

    static void check(Node machine, Call call) throws ExecutionException, InterruptedException {
        if (machine.isOn("hanging_check")) {
            FutureTask<Void> task = new FutureTask<>(() -> new Semaphore(0).acquireUninterruptibly(), null);
            new Thread(task, "worker").start();
            try {
                task.get();
            } finally {
                Thread.sleep(10);
            }
        }
    }

    private static synchronized int ask(int port) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.getOutputStream().write(1);
            return socket.getInputStream().read();
        }
    }

    @Override
    public void put(String key, byte[] value) {
        new CompletableFuture<Void>().join();
    }

    @Override
    public void shutdown() throws InterruptedException {
        new CountDownLatch(1).await();
    }

    @Override
    public byte[] get(String key) {
        return null;
    }

    @Override
    public byte[] compareAndSet(String key, byte[] expected, byte[] value) throws Refused {
        throw new Refused("this store only puts");
    }
}
