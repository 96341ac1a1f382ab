package kraftbed.application;

import static kraftbed.application.AimedFaults.draw;
import static kraftbed.application.AimedFaults.oneIn;

/**
 * Decides how many records the {@link Driver} writes at each tick of the test's rate. After a burst, most ticks stay
 * empty until the input is back at its mean rate.
 */
final class Bursts {
    private static final int RECORDS_MIN = 12;
    private static final int RECORDS_MAX = 60;
    /** A consumer's first fetch returns early, so only the later parts of a burst can meet in one poll. */
    private static final int PARTS = 3;
    private static final int QUIET_WRITES_ONE_IN = 3;

    /** The records by which the input is ahead of its mean rate. */
    private int ahead;
    private int partsLeft;
    private int partRecords;
    private boolean isInvited;

    /** Bursts prefer the start, rebalances and failures, where production has backlogs too. */
    void invite() {
        isInvited |= oneIn(2);
    }

    boolean isUnderWay() {
        return partsLeft > 0 && Run.current().phase == Run.Phase.FAULTS;
    }

    int recordsOfNextTick() {
        // Half of the lead is reserved for invited bursts.
        if (partsLeft == 0 && (isInvited ? ahead < RECORDS_MAX && Fault.BURSTS.isLeft()
            : ahead < RECORDS_MAX / 2 && Fault.BURSTS.isDue())) {
            Fault.BURSTS.spend();
            partsLeft = PARTS;
            partRecords = (RECORDS_MIN + draw(RECORDS_MAX - RECORDS_MIN + 1)) / PARTS;
        }
        int records = partsLeft > 0 ? partRecords : ahead == 0 || oneIn(QUIET_WRITES_ONE_IN) ? 1 : 0;
        isInvited = false;
        partsLeft = Math.max(0, partsLeft - 1);
        ahead += records - 1;
        return records;
    }
}
