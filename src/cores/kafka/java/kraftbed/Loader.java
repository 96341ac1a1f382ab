package kraftbed;

import kraftbed.Uses.Use;

import org.apache.kafka.raft.BatchReader;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.LeaderAndEpoch;
import org.apache.kafka.raft.QuorumState;
import org.apache.kafka.raft.RaftClient;
import org.apache.kafka.snapshot.SnapshotReader;

/**
 * A second listener, in the place of a controller's MetadataLoader. It registers with a running core, and reads batches
 * and snapshots on its own thread. Now and then a new listener replaces it, which has to catch up.
 */
final class Loader {
    final EventQueue queue;
    private final KafkaRaftClient<byte[]> core;
    private final Storage storage;
    private final Uses uses;
    private Listener current;
    /** The listener that was unregistered since the core last waited. It may still get calls. */
    private Listener leaving;
    /** A listener is replaced after about so many steps. The number doubles, because each reads a longer log. */
    private int steps = 8;

    Loader(KafkaRaftClient<byte[]> core, Storage storage, Uses uses, Stall stall) {
        this.core = core;
        this.storage = storage;
        this.uses = uses;
        queue = new EventQueue(stall);
    }

    void runDue() {
        queue.runDue();
        if (leaving != null || !uses.draw(Use.SECOND_LISTENER, steps))
            return;
        steps *= 2;
        leaving = current;
        if (leaving != null)
            core.unregister(leaving);
        current = new Listener();
        core.register(current);
    }

    void onIdle(QuorumState quorum) {
        leaving = null;
        if (current != null && queue.isEmpty())
            current.checks.onIdle(core, quorum);
    }

    private final class Listener implements RaftClient.Listener<byte[]> {
        private final ListenerChecks checks = new ListenerChecks(core.nodeId().getAsInt(), storage);

        @Override public void handleCommit(BatchReader<byte[]> reader) {
            long committed = core.highWatermark().orElse(0);
            add(() -> checks.read(reader, batch -> Contract.check(batch.lastOffset() < committed,
                "a listener gets only committed records", "it got offset %d at the high watermark %d",
                batch.lastOffset(), committed)));
        }

        @Override public void handleLoadSnapshot(SnapshotReader<byte[]> reader) {
            add(() -> checks.load(reader));
        }

        /** Kafka asks for it since 4.3. */
        public void handleLoadBootstrap(SnapshotReader<byte[]> reader) {
            add(() -> checks.loadBootstrap(reader));
        }

        @Override public void handleLeaderChange(LeaderAndEpoch leader) {
            add(() -> checks.onLeaderChange(leader));
        }

        private void add(Runnable call) {
            Contract.check(this == current || this == leaving, "only registered listeners are called",
                "a listener got a call after unregister");
            queue.add(call);
        }
    }
}
