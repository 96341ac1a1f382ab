package example;

import example.Request.Operation;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import kraftbed.kit.Core;
import kraftbed.kit.Node;
import kraftbed.kit.Store;

/** Connects the server of {@link Replica} to kraftbed. */
public final class Adapter implements Store {
    private final Replica server;

    private Adapter(Node node) throws IOException {
        server = new Replica(
            new Replica.Config(Path.of("/"), address(node.id()), address(node.voters().get(0)), node.requestTimeout()));
    }

    public static void main(String[] arguments) {
        new Core("java-server-example", "1").workload(PairClient.workload()).serve(Adapter.class, Adapter::new);
    }

    static InetSocketAddress address(int node) {
        return new InetSocketAddress(Node.host(node), 7000);
    }

    @Override
    public void put(String key, byte[] value) throws Exception {
        server.call(new Request(Operation.PUT, new Entry(key, value)));
    }

    @Override
    public byte[] get(String key) throws Exception {
        return server.call(new Request(Operation.GET, new Entry(key, null))).get(0).value();
    }

    @Override
    public byte[] compareAndSet(String key, byte[] expected, byte[] value) throws Exception {
        Request request = new Request(Operation.COMPARE_AND_SET, new Entry(key, expected), new Entry(key, value));
        return server.call(request).get(0).value();
    }

    // The methods below are optional.

    @Override
    public void delete(String key) throws Exception {
        put(key, null);
    }

    @Override
    public byte[] getLocal(String key) {
        return server.local(key);
    }

    @Override
    public boolean leads() {
        return server.isPrimary();
    }
}
