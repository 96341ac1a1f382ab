package kraftbed;

import org.apache.kafka.raft.Batch;
import org.apache.kafka.raft.BatchReader;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.LeaderAndEpoch;
import org.apache.kafka.raft.QuorumState;
import org.apache.kafka.snapshot.SnapshotReader;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Reads what the core hands to one listener, and checks it against the documentation of RaftClient.Listener. */
final class ListenerChecks {
    private final int node;
    private final Contents contents;
    private LeaderAndEpoch announced = LeaderAndEpoch.UNKNOWN;
    /** The end of the records that the listener has read, and the epoch of the last one. */
    private long end;
    private int lastEpoch;
    /** Whether the node had a snapshot at the registration, and the listener has not got one yet. */
    private boolean awaitsSnapshot;

    ListenerChecks(int node, Storage storage) {
        this.node = node;
        contents = storage.snapshots.contents;
        awaitsSnapshot = storage.hasSnapshot();
    }

    void read(BatchReader<byte[]> reader, Consumer<Batch<byte[]>> machine) {
        Contract.check(!awaitsSnapshot, "a new listener begins with the node's snapshot", "it got records first");
        try (reader) {
            Contract.checkEqual("a reader begins at the listener's next offset", reader.baseOffset(), end);
            while (reader.hasNext()) {
                Batch<byte[]> batch = reader.next();
                Contract.checkEqual("a batch begins at the listener's next offset", batch.baseOffset(), end);
                contents.onBatch(batch);
                end = batch.lastOffset() + 1;
                lastEpoch = batch.epoch();
                machine.accept(batch);
            }
        }
    }

    /** Returns the records of the application. */
    List<byte[]> load(SnapshotReader<byte[]> reader) {
        Contract.check(reader.lastContainedLogOffset() >= 0 || !Versions.HAS_BOOTSTRAP_CALL,
            "handleLoadSnapshot gets a committed snapshot", "it got the bootstrap checkpoint");
        return readSnapshot(reader);
    }

    void loadBootstrap(SnapshotReader<byte[]> reader) {
        readSnapshot(reader);
        Contract.checkEqual("the snapshot of handleLoadBootstrap ends before the first offset", end, 0L);
    }

    void onLeaderChange(LeaderAndEpoch leader) {
        boolean namesLeader = announced.leaderId().isEmpty() && leader.leaderId().isPresent();
        Contract.check(leader.epoch() > announced.epoch() || leader.epoch() == announced.epoch() && namesLeader,
            "a listener hears of each epoch and of its leader once", "%s follows %s", leader, announced);
        if (leader.isLeader(node))
            Contract.checkEqual("the listener of a new leader has read up to its epoch", lastEpoch, leader.epoch());
        announced = leader;
    }

    /** The core waits, and the listener has handled all calls. */
    void onIdle(KafkaRaftClient<?> core, QuorumState quorum) {
        long committed = core.highWatermark().orElse(0);
        Contract.check(end >= committed, "a listener gets all committed records",
            "it has read up to %d, and the core waits at the high watermark %d", end, committed);
        LeaderAndEpoch leader = core.leaderAndEpoch();
        if (leader.leaderId().isEmpty())
            Contract.checkEqual("a listener hears of the node's epoch", announced.epoch(), leader.epoch());
        else if (!leader.isLeader(node) || quorum.isLeader() && committed > 0)
            Contract.checkEqual("a listener hears of the node's leader", announced, leader);
    }

    long end() {
        return end;
    }

    private List<byte[]> readSnapshot(SnapshotReader<byte[]> reader) {
        try (reader) {
            long snapshotEnd = reader.lastContainedLogOffset() + 1;
            Contract.check(snapshotEnd >= end, "a snapshot takes no record from a listener",
                "it ends at %d, and the listener has read up to %d", snapshotEnd, end);
            end = snapshotEnd;
            lastEpoch = reader.lastContainedLogEpoch();
            awaitsSnapshot = false;
            long time = reader.lastContainedLogTimestamp();
            List<byte[]> values = new ArrayList<>();
            reader.forEachRemaining(batch -> values.addAll(batch.records()));
            contents.onSnapshot(end, time, values);
            return values;
        }
    }
}
