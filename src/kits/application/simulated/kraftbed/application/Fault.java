package kraftbed.application;

import java.util.Locale;
import kraftbed.kit.Core;
import kraftbed.kit.Node;

/**
 * The kinds of faults that the kit adds to those of the scenario. Each kind has a setting, its name in small letters,
 * with its strength in a run. The seed draws the settings, and shrinking tries 0 for each.
 */
enum Fault {
    AIMED_FAULTS(5, 1, 8000), BURSTS(15, 6, 10_000), CALL_FAULTS(15, 6, 0), COMMIT_FAULTS(3, 1, 30_000),
    SEND_FAULTS(3, 1, 30_000), SLOW_PROCESSING(3, 1, 40_000), SECOND_FAULTS(7, 1, 0);

    private final int strengthMax;
    /** The most faults in a run with the strength 1. */
    private final int countOfStrength;
    private final int gapMsMax;

    /** The faults of one kind that a run has had. */
    static final class Use {
        private int count;
        /** 0 until the gap before the next fault is drawn. */
        private long dueAt;
    }

    Fault(int strengthMax, int countOfStrength, int gapMsMax) {
        this.strengthMax = strengthMax;
        this.countOfStrength = countOfStrength;
        this.gapMsMax = gapMsMax;
    }

    static void declare(Core core) {
        for (Fault fault : values()) {
            core.number(fault.setting(), 0, fault.strengthMax);
        }
    }

    /** Whether the run may have such a fault now. */
    boolean isLeft() {
        return Run.current().phase == Run.Phase.FAULTS
            && use().count < countOfStrength * Node.current().number(setting());
    }

    /** Whether a random gap since the last such fault has also passed. */
    boolean isDue() {
        if (!isLeft()) {
            return false;
        }
        if (use().dueAt == 0) {
            use().dueAt = System.currentTimeMillis() + AimedFaults.draw(gapMsMax + 1);
        }
        return System.currentTimeMillis() >= use().dueAt;
    }

    void spend() {
        use().count++;
        use().dueAt = 0;
    }

    private Use use() {
        return Run.current().faults.computeIfAbsent(this, _ -> new Use());
    }

    private String setting() {
        return name().toLowerCase(Locale.ROOT);
    }
}
