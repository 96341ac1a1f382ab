package kraftbed;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * The optional ways in which a process uses its core. In a run with stalls, a quarter of the starts draws each of them,
 * until the random faults end. A setting of the same name, such as {@code +second_listener}, turns one on for good.
 */
final class Uses {
    enum Use {
        /** A {@link Loader} listens beside the controller. */
        SECOND_LISTENER,
        /** The controller needs time between prepareAppend and schedulePreparedAppend. Drawn for fixed voters. */
        SLOW_APPENDS,
        /** The controller tries to append more than a batch can hold. */
        OVERSIZED_APPENDS,
        /** controller.quorum.append.linger.ms is 0. */
        NO_LINGER,
        /** A snapshot is created long after its last record was applied. */
        LATE_SNAPSHOTS,
        /** The first attempt to write a snapshot is cancelled, or finds the disk full. */
        FAILED_SNAPSHOTS,
        /** Cleaned files are deleted within two seconds, and not after a minute. */
        EARLY_DELETION,
        /** A node of a fixed quorum offers older versions of the requests, as during an upgrade. */
        OLD_REQUESTS,
        /** The node gets the requests of {@link Outsiders}. */
        OUTSIDERS
    }

    final SplittableRandom random;
    private final Set<Use> fixed = EnumSet.noneOf(Use.class);
    private final Set<Use> drawn = EnumSet.noneOf(Use.class);
    private final Clock clock;
    private final long randomFaultsMs;

    Uses(Start start, Clock clock, SplittableRandom random) {
        this.clock = clock;
        this.random = random;
        randomFaultsMs = start.randomFaultsMs();
        for (Use use : Use.values()) {
            if (start.isOn(use.name().toLowerCase(Locale.ROOT)))
                fixed.add(use);
            if (random.nextInt(4) == 0)
                drawn.add(use);
        }
        if (start.mayChangeVoters())
            drawn.remove(Use.SLOW_APPENDS);
        drawn.stream().filter(use -> !fixed.contains(use) && have(use))
            .forEach(use -> start.noteDrawn(use.name().toLowerCase(Locale.ROOT), true));
    }

    boolean have(Use use) {
        return fixed.contains(use) || drawn.contains(use) && Clock.toSimulator(clock.milliseconds()) < randomFaultsMs;
    }

    /** True at one in so many calls, if the process has this use. */
    boolean draw(Use use, int oneIn) {
        return have(use) && random.nextInt(oneIn) == 0;
    }
}
