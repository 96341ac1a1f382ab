package kraftbed;

import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.protocol.Readable;
import org.apache.kafka.common.protocol.Writable;
import org.apache.kafka.raft.Batch;
import org.apache.kafka.raft.BatchReader;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.LeaderAndEpoch;
import org.apache.kafka.raft.RaftClient;
import org.apache.kafka.raft.errors.BufferAllocationException;
import org.apache.kafka.raft.errors.NotLeaderException;
import org.apache.kafka.server.common.serialization.RecordSerde;
import org.apache.kafka.snapshot.SnapshotReader;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32;

/**
 * The state machine above the core, in the place of Kafka's controller, and the operations of its clients. Like the controller it appends
 * from the core's word that the node leads to its word that it does not, and confirms a record when the core hands it over as committed.
 *
 * <p>Like the controller, it handles the core's calls in their order on a thread of its own. While that thread stalls, the core's readers
 * stay open, and the state machine appends in an epoch that may be over.
 */
final class Clients implements RaftClient.Listener<byte[]> {
    private final int node;
    private final Outputs outputs;
    private final Snapshots snapshots;
    /** The epoch in which this node leads, or -1. */
    private int epoch = -1;
    /** The same by the core's last call, which may still wait. */
    private int announcedEpoch = -1;
    private final Stall stall;
    /** The calls that wait for the end of a stall. */
    private final Deque<Runnable> waiting = new ArrayDeque<>();
    /** Operations that wait for their record to be committed, by its offset. */
    private final TreeMap<Long, Integer> appends = new TreeMap<>();
    /** Committed records that no read has told yet. The simulator remembers the others. */
    private List<Object[]> untold = new ArrayList<>();
    private final CRC32 digest = new CRC32();
    private long end;

    Clients(int node, Outputs outputs, Snapshots snapshots, Stall stall) {
        this.stall = stall;
        this.snapshots = snapshots;
        this.node = node;
        this.outputs = outputs;
    }

    int epoch() {
        return epoch;
    }

    /** The end of the applied records. */
    long end() {
        return end;
    }

    void append(int operation, byte[] value, KafkaRaftClient<byte[]> core) {
        try {
            long offset = core.prepareAppend(epoch, List.of(value));
            appends.put(offset, operation);
            core.schedulePreparedAppend();
        } catch (NotLeaderException | BufferAllocationException refusal) {
            outputs.tell("error", "in_reply_to", operation, "code", 11, "text", refusal.getMessage());
        }
    }

    void read(int operation, int limit) {
        List<Object[]> told = List.of();
        if (limit > 0) {
            told = untold;
            untold = new ArrayList<>();
        }
        outputs.tell("read_ok", "in_reply_to", operation, "records", told, "end", end);
    }

    void resign(KafkaRaftClient<byte[]> core) {
        if (announcedEpoch >= 0)
            core.resign(announcedEpoch);
    }

    void runDue() {
        if (!stall.isOn())
            catchUp();
    }

    /** Handles all calls that wait. */
    void catchUp() {
        while (!waiting.isEmpty())
            waiting.remove().run();
    }

    long deadline() {
        return waiting.isEmpty() ? Node.NEVER : stall.end();
    }

    @Override public void handleCommit(BatchReader<byte[]> reader) {
        // A leader that resigns in this step forgets the high watermark, and the judge needs it when the records are applied.
        outputs.tellView();
        handle(() -> onCommit(reader));
    }

    private void handle(Runnable call) {
        waiting.add(call);
        if (!stall.delaysWork())
            catchUp();
    }

    private void onCommit(BatchReader<byte[]> reader) {
        try (reader) {
            while (reader.hasNext())
                apply(reader.next());
        }
        outputs.tell("applied", "end", end, "digest", digest.getValue());
    }

    private void apply(Batch<byte[]> batch) {
        long offset = batch.baseOffset();
        for (byte[] value : batch.records()) {
            untold.add(new Object[] {offset, value});
            digest.update(value);
            Integer operation = appends.remove(offset);
            if (operation != null)
                outputs.tell("append_ok", "in_reply_to", operation, "offset", offset);
            offset++;
        }
        end = batch.lastOffset() + 1;
        snapshots.onApplied(batch);
    }

    @Override public void handleLeaderChange(LeaderAndEpoch leader) {
        Integer id = leader.leaderId().isPresent() ? leader.leaderId().getAsInt() : null;
        outputs.tell("leadership", "epoch", leader.epoch(), "leader", id);
        int led = leader.isLeader(node) ? leader.epoch() : -1;
        announcedEpoch = led;
        handle(() -> onLeaderChange(led));
    }

    private void onLeaderChange(int led) {
        epoch = led;
        for (Map.Entry<Long, Integer> append : appends.entrySet())
            outputs.tell("error", "in_reply_to", append.getValue(), "code", 13, "text",
                "the node no longer leads; the record at offset " + append.getKey() + " may survive");
        appends.clear();
    }

    @Override public void handleLoadSnapshot(SnapshotReader<byte[]> reader) {
        catchUp();
        List<byte[]> values = new ArrayList<>();
        try (reader) {
            while (reader.hasNext())
                values.addAll(reader.next().records());
        }
        // The bootstrap checkpoint has only voters.
        if (reader.lastContainedLogOffset() < 0)
            return;
        end = reader.lastContainedLogOffset() + 1;
        untold.clear();
        outputs.tell("restored", "end", end, "epoch", reader.lastContainedLogEpoch(), "values", values);
    }

    /** Kafka asks for it since 4.3. */
    public void handleLoadBootstrap(SnapshotReader<byte[]> reader) {
        reader.close();
    }

    /** Records are the clients' bytes. */
    static final RecordSerde<byte[]> BYTES = new RecordSerde<>() {
        @Override public int recordSize(byte[] value, ObjectSerializationCache cache) {
            return value.length;
        }

        @Override public void write(byte[] value, ObjectSerializationCache cache, Writable out) {
            out.writeByteArray(value);
        }

        @Override public byte[] read(Readable in, int size) {
            return in.readArray(size);
        }
    };
}
