package kraftbed.junit;

import java.util.function.IntSupplier;
import kraftbed.jvm.threads.LoneProcess;
import kraftbed.jvm.threads.Turns;

/**
 * Steers a repetition of a failing run, so that the two operations of a {@link Race} directly follow each other.
 *
 * <p>The thread of A waits before A until the other thread stands before B. So two runs with different leaders are
 * equal, except for the order of A and B. If one of them fails and the other passes, that order decides the test.
 */
final class Swap {
    /** The thread of A waits so long for a B that the failing run does not have. No delay is longer. */
    private static final long PATIENCE_MS = 2000;

    private final Party partyA;
    private final Party partyB;
    private final Side leader;
    private final Side continuing;
    private final long patientUntilMs;
    private boolean isHolding;
    private boolean hasMet;

    /** The operation that is first in the failing run, and the other one. */
    enum Side { A, B }

    private static final class Party {
        final Side side;
        final Operation operation;
        int visitsLeft;
        Thread thread;
        boolean isInOperation;

        Party(Side side, Operation operation) {
            this.side = side;
            this.operation = operation;
            visitsLeft = operation.visit;
        }
    }

    /** {@code continuing} is the side whose thread goes on after both operations. */
    Swap(Race race, Side leader, Side continuing) {
        this.leader = leader;
        this.continuing = continuing;
        partyA = new Party(Side.A, race.first());
        partyB = new Party(Side.B, race.second() == null ? race.secondPassing() : race.second());
        patientUntilMs = Math.max(partyA.operation.atMs, partyB.operation.atMs) + PATIENCE_MS;
    }

    /** Whether the run has had both operations next to each other. */
    boolean hasMet() {
        return hasMet;
    }

    /** The running thread is about to make an operation, after the compared delay. */
    void before(Recorder.Strand strand, int site, IntSupplier stackHash) {
        Party party = strand.id == partyA.operation.strand.id ? partyA : partyB;
        Operation wanted = party.operation;
        if (strand.id != wanted.strand.id || site != wanted.site.number() || party.visitsLeft <= 0
            || stackHash.getAsInt() != wanted.stack.hash() || --party.visitsLeft > 0 || !process().canWait()) {
            return;
        }
        party.thread = strand.thread;
        Turns turns = process().turns();
        if (party == partyA) {
            isHolding = true;
            turns.hold(patientUntilMs);
            isHolding = false;
        } else if (isHolding) {
            hasMet = true;
            turns.release(partyA.thread);
            if (leader == Side.A) {
                turns.alternate();
            }
        }
        party.isInOperation = hasMet;
    }

    /** The running thread has made an operation. */
    void after() {
        Party party = Thread.currentThread() == partyA.thread ? partyA : partyB;
        if (Thread.currentThread() == party.thread && party.isInOperation) {
            party.isInOperation = false;
            if (party.side == leader || party.side != continuing) {
                process().turns().alternate();
            }
        }
    }

    private static LoneProcess process() {
        return LoneProcess.current();
    }
}
