package example;

import example.Request.Operation;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import kraftbed.kit.Always;
import kraftbed.kit.Call;
import kraftbed.kit.Sometimes;
import kraftbed.kit.Workload;

/** A workload for the server's operations on several keys. */
record PairClient(InetSocketAddress primary, Writes writes) {
    private static final Always IS_WHOLE = new Always("both keys of a pair have one value");
    private static final Sometimes IS_OLDER = new Sometimes("a read lacks the last write that has begun");

    /** The writes of all clients. Each writes its position. */
    record Writes(List<Call> calls) { }

    static Workload<PairClient> workload() {
        return new Workload<>(machine -> new PairClient(
                Adapter.address(machine.voters().get(0)),
                machine.shared(Writes.class, () -> new Writes(new ArrayList<>()))))
            .setUp(PairClient::write)
            .operation("write_pair", 1, PairClient::write)
            .operation("read_pair", 1, PairClient::read)
            .check(PairClient::read);
    }

    private void write(Call call) throws IOException {
        String value = Integer.toString(writes.calls.size());
        writes.calls.add(call);
        call.describe(value);
        new Request(Operation.PUT, new Entry("left", value.getBytes()), new Entry("right", value.getBytes()))
            .sendTo(primary, call.timeout());
    }

    private void read(Call call) throws IOException {
        List<Integer> pair = new Request(Operation.GET, new Entry("left", null), new Entry("right", null))
            .sendTo(primary, call.timeout()).stream()
            .map(entry -> entry.value() == null ? -1 : Integer.parseInt(new String(entry.value()))).toList();
        int left = pair.get(0);
        call.describe("finds " + pair);
        IS_WHOLE.check(left >= 0 && left == pair.get(1), "%s after %s", call, writes.calls.get(Math.max(0, left)));
        IS_OLDER.happensIf(left < writes.calls.size() - 1);
    }
}
