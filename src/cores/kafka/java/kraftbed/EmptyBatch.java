package kraftbed;

import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.internals.BatchBuilder;

/** The open batch that a refused append leaves in the leader's accumulator: refused_append_stops_leader. */
final class EmptyBatch {
    private final KafkaRaftClient<?> core;
    private final Buffers buffers;
    private final Cures cures;
    private Object accumulator;
    /** Null unless the last append was too large. */
    private BatchBuilder<?> batch;

    EmptyBatch(KafkaRaftClient<?> core, Buffers buffers, Cures cures) {
        this.core = core;
        this.buffers = buffers;
        this.cures = cures;
    }

    void afterRefusal() {
        accumulator = currentAccumulator();
        if (Versions.field(accumulator, "currentBatch") instanceof BatchBuilder<?> open && !open.nonEmpty()) {
            batch = open;
            buffers.excuse(open.initialBuffer());
        }
    }

    void beforeAppend() {
        if (batch != null && cures.has(Cure.DROP_EMPTY_BATCH) && accumulator == currentAccumulator()
                && Versions.field(accumulator, "currentBatch") == batch
                && batch.baseOffset() != (long) Versions.field(accumulator, "nextOffset")) {
            Versions.setField(accumulator, "currentBatch", null);
            buffers.release(batch.initialBuffer());
            cures.report(Cure.DROP_EMPTY_BATCH, "refused_append_stops_leader", "exit on a batch with a used offset");
        }
        batch = null;
    }

    private Object currentAccumulator() {
        return Versions.quorum(core).maybeLeaderState().map(leader -> leader.accumulator()).orElse(null);
    }
}
