package kraftbed;

import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.protocol.Readable;
import org.apache.kafka.common.protocol.Writable;
import org.apache.kafka.raft.Batch;
import org.apache.kafka.raft.BatchReader;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.LeaderAndEpoch;
import org.apache.kafka.raft.RaftClient;
import org.apache.kafka.server.common.serialization.RecordSerde;
import org.apache.kafka.snapshot.SnapshotReader;

import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32;

/**
 * The state machine above the core, in the place of Kafka's controller, and the operations of its clients. Like the controller it appends
 * from the core's word that the node leads to its word that it does not, and confirms a record when the core hands it over as committed.
 *
 * <p>Like the controller, it handles the core's calls in their order on a thread of its own. While that thread stalls, the core's readers
 * stay open, and the state machine appends in an epoch that may be over.
 */
final class Clients implements RaftClient.Listener<byte[]> {
    final EventQueue queue;
    final ListenerChecks checks;
    private final Appends appends;
    private final int node;
    private final Outputs outputs;
    private final Snapshots snapshots;
    /** The epoch in which this node leads by the core's last call, which may still wait; or -1. */
    private int announcedEpoch = -1;
    /** Committed records that no read has told yet. The simulator remembers the others. */
    private List<Object[]> untold = new ArrayList<>();
    private final CRC32 digest = new CRC32();

    Clients(int node, Outputs outputs, Storage storage, Appends appends, Stall stall) {
        queue = new EventQueue(stall);
        checks = new ListenerChecks(node, storage);
        snapshots = storage.snapshots;
        this.appends = appends;
        this.node = node;
        this.outputs = outputs;
    }

    int epoch() {
        return appends.epoch();
    }

    /** The end of the applied records. */
    long end() {
        return checks.end();
    }

    void read(int operation, int limit) {
        List<Object[]> told = List.of();
        if (limit > 0) {
            told = untold;
            untold = new ArrayList<>();
        }
        outputs.tell("read_ok", "in_reply_to", operation, "records", told, "end", end());
    }

    void resign(KafkaRaftClient<byte[]> core) {
        if (announcedEpoch >= 0)
            core.resign(announcedEpoch);
    }

    @Override public void handleCommit(BatchReader<byte[]> reader) {
        // A leader that resigns in this step forgets the high watermark, and the judge needs it when the records are applied.
        outputs.tellView();
        queue.add(() -> onCommit(reader));
    }

    private void onCommit(BatchReader<byte[]> reader) {
        checks.read(reader, this::apply);
        outputs.tell("applied", "end", end(), "digest", digest.getValue());
    }

    private void apply(Batch<byte[]> batch) {
        long offset = batch.baseOffset();
        for (byte[] value : batch.records()) {
            if (value.length != Appends.NO_OP_BYTES)
                untold.add(new Object[] {offset, value});
            digest.update(value);
            offset++;
        }
        appends.onCommit(batch);
        snapshots.onApplied(batch);
    }

    @Override public void handleLeaderChange(LeaderAndEpoch leader) {
        Integer id = leader.leaderId().isPresent() ? leader.leaderId().getAsInt() : null;
        outputs.tell("leadership", "epoch", leader.epoch(), "leader", id);
        int led = leader.isLeader(node) ? leader.epoch() : -1;
        announcedEpoch = led;
        queue.add(() -> {
            checks.onLeaderChange(leader);
            appends.onLeaderChange(led);
        });
    }

    @Override public void handleLoadSnapshot(SnapshotReader<byte[]> reader) {
        queue.catchUp();
        List<byte[]> values = checks.load(reader);
        // The bootstrap checkpoint has only voters.
        if (reader.lastContainedLogOffset() < 0)
            return;
        untold.clear();
        outputs.tell("restored", "end", end(), "epoch", reader.lastContainedLogEpoch(), "values", values);
    }

    /** Kafka asks for it since 4.3. */
    public void handleLoadBootstrap(SnapshotReader<byte[]> reader) {
        checks.loadBootstrap(reader);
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
