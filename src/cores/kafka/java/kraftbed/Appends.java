package kraftbed;

import kraftbed.Uses.Use;

import org.apache.kafka.common.errors.RecordBatchTooLargeException;
import org.apache.kafka.raft.Batch;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.errors.BufferAllocationException;
import org.apache.kafka.raft.errors.NotLeaderException;
import org.slf4j.LoggerFactory;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.TreeMap;

/**
 * The appends of clients. Like Kafka's controller, this prepares records, replays them, and then schedules them.
 * Records that arrive during a replay are prepared together. With the setting {@code no_op_ms}, the leader also appends
 * a record of its own at that interval, as QuorumController does for metadata.max.idle.interval.ms.
 */
final class Appends {
    /** The size of a no-op record. No value of a client is so short. */
    static final int NO_OP_BYTES = 1;
    private static final int REPLAY_MS_MAX = 50;
    private static final int RECORDS_MAX = 8;
    /** The operation of a record that no client has asked for. Those of clients begin at 1. */
    private static final int NO_OP = 0;
    private static final List<byte[]> OVERSIZED =
        Collections.nCopies(64, new byte[KafkaRaftClient.MAX_BATCH_SIZE_BYTES / 64]);

    private record Append(int operation, byte[] bytes) { }

    /** An operation, and the offset of the last record that was prepared with it. */
    private record Pending(int operation, long lastOffset) { }

    /** Records from this offset on, and the time at which their next step is due. */
    private record Due(long offset, long at) { }

    private final KafkaRaftClient<byte[]> core;
    private final int lingerMs;
    /** 0 if the leader appends no records of its own. */
    private long noOpMs;
    private final Clock clock;
    private final Uses uses;
    private final EmptyBatch empty;
    private final Outputs outputs;
    private final Deque<Append> arrived = new ArrayDeque<>();
    /** Operations that wait for their record to be committed, by its offset. */
    private final TreeMap<Long, Pending> pending = new TreeMap<>();
    /** The epoch in which this node leads, or -1. */
    private int epoch = -1;
    /** The records that are being replayed, or null. */
    private Due prepared;
    /** The oldest records that may not be in the log yet, or null. */
    private Due scheduled;
    private long nextNoOpAt = Node.NEVER;
    private boolean hasAppliedRecord;

    Appends(KafkaRaftClient<byte[]> core, int lingerMs, Start start, Clock clock, Uses uses, EmptyBatch empty,
        Outputs outputs) {
        noOpMs = start.number("no_op_ms", 0);
        this.empty = empty;
        this.core = core;
        this.lingerMs = lingerMs;
        this.clock = clock;
        this.uses = uses;
        this.outputs = outputs;
    }

    void add(int operation, byte[] bytes) {
        arrived.add(new Append(operation, bytes));
        runDue();
    }

    void endNoOps() {
        noOpMs = 0;
        nextNoOpAt = Node.NEVER;
    }

    void runDue() {
        if (nextNoOpAt <= clock.milliseconds()) {
            arrived.add(new Append(NO_OP, new byte[NO_OP_BYTES]));
            nextNoOpAt = clock.milliseconds() + noOpMs;
        }
        while (deadline() <= clock.milliseconds()) {
            if (prepared == null)
                prepare();
            else
                schedule();
        }
    }

    void onCommit(Batch<byte[]> batch) {
        hasAppliedRecord |= !batch.records().isEmpty();
        var committed = pending.subMap(batch.baseOffset(), batch.baseOffset() + batch.records().size());
        committed.forEach((offset, append) -> {
            Contract.check(append.lastOffset <= batch.lastOffset(), "the records of an append are in one batch",
                "a batch ends with offset %d, and the append with %d", batch.lastOffset(), append.lastOffset);
            outputs.tell("append_ok", "in_reply_to", append.operation, "offset", offset);
        });
        committed.clear();
    }

    void onLeaderChange(int led) {
        epoch = led;
        // The first active controller of a cluster writes its bootstrap records at once.
        long firstAfterMs = hasAppliedRecord ? noOpMs : 0;
        nextNoOpAt = led >= 0 && noOpMs > 0 ? clock.milliseconds() + firstAfterMs : Node.NEVER;
        prepared = null;
        scheduled = null;
        pending.forEach((offset, append) -> outputs.tell("error", "in_reply_to", append.operation, "code", 13, "text",
            "the node no longer leads; the record at offset " + offset + " may survive"));
        pending.clear();
    }

    /** The core leads the controller's epoch, and waits until this time. */
    void onIdle(long waitsUntil) {
        long end = core.logEndOffset();
        if (scheduled != null && scheduled.offset < end)
            scheduled = null;
        if (prepared != null)
            Contract.check(end <= prepared.offset, "records are written only after schedulePreparedAppend",
                "offset %d is only prepared, and the log ends at %d", prepared.offset, end);
        else if (scheduled != null)
            Contract.check(waitsUntil <= scheduled.at, "records are written within append.linger.ms",
                "offset %d waits %d ms too long", scheduled.offset, waitsUntil - scheduled.at);
    }

    int epoch() {
        return epoch;
    }

    long deadline() {
        long nextStep = prepared != null ? prepared.at : arrived.isEmpty() ? Node.NEVER : clock.milliseconds();
        return Math.min(nextStep, nextNoOpAt);
    }

    private void prepare() {
        List<Append> appends = new ArrayList<>();
        while (!arrived.isEmpty() && appends.size() < RECORDS_MAX)
            appends.add(arrived.remove());
        try {
            if (uses.draw(Use.OVERSIZED_APPENDS, 8))
                prepareOversized();
            empty.beforeAppend();
            long last = core.prepareAppend(epoch, appends.stream().map(append -> append.bytes).toList());
            long first = last + 1 - appends.size();
            for (int i = 0; i < appends.size(); i++) {
                if (appends.get(i).operation != NO_OP)
                    pending.put(first + i, new Pending(appends.get(i).operation, last));
            }
            int replayMs = uses.draw(Use.SLOW_APPENDS, 4) ? uses.random.nextInt(REPLAY_MS_MAX + 1) : 0;
            prepared = new Due(first, clock.milliseconds() + replayMs);
        } catch (NotLeaderException | BufferAllocationException | RecordBatchTooLargeException refusal) {
            appends.removeIf(append -> append.operation == NO_OP);
            for (Append append : appends)
                outputs.tell("error", "in_reply_to", append.operation, "code", 11, "text", refusal.getMessage());
        }
    }

    private void prepareOversized() {
        try {
            long last = core.prepareAppend(epoch, OVERSIZED);
            Contract.check(false, "an append beyond the size of a batch is refused", "it got offset %d", last);
        } catch (RecordBatchTooLargeException refusal) {
            LoggerFactory.getLogger(Appends.class).info("The core has refused an oversized append");
            empty.afterRefusal();
            throw refusal;
        }
    }

    private void schedule() {
        if (scheduled == null)
            scheduled = new Due(prepared.offset, clock.milliseconds() + lingerMs);
        prepared = null;
        try {
            core.schedulePreparedAppend();
        } catch (NotLeaderException deposed) {
            // The clients get their answers when the controller hears of the next epoch.
        }
    }
}
