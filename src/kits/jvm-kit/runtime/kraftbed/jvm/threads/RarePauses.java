package kraftbed.jvm.threads;

import java.util.HashMap;
import java.util.Map;

/**
 * Long pauses of single threads, at a few places that a server rarely visits: the protocol's {@code rare_pauses}.
 *
 * <p>A number of the run picks the places. The counts of the process say which of them are rare. An adapter
 * can also aim pauses at its critical moments.
 */
public final class RarePauses {
    /** A place is picked if the product of its hash and the factor is above this: one place in 32. */
    static final int PICKED_ABOVE = Integer.MAX_VALUE - (1 << 27);
    /** A rare place has had at most one visit for so many scheduling points. */
    private static final int RARE_ONE_IN = 4000;
    private static final int PAUSES_OF_PLACE_MAX = 2;
    private static final int PAUSES_MAX = 12;
    private static final int AIMED_ONE_IN = 6;
    /** An aimed pause begins within 2 to this power of scheduling points. */
    private static final int AIM_BITS = 11;

    private final NodeProcess process;
    private final Draws draws;
    private final Map<Integer, Place> places = new HashMap<>();
    private int factor;
    private int millisMax;
    private long points;
    private int pauses;
    private boolean isAimed;

    private static final class Place {
        private long visits;
        private int pauses;
    }

    RarePauses(NodeProcess process, Draws draws) {
        this.process = process;
        this.draws = draws;
    }

    /** Call it in a step of the process. {@code picks} must not be 0. */
    public void begin(long picks, int longestMs) {
        millisMax = longestMs;
        points = 0;
        setFactor((int) new Draws(picks).next() | 1);
    }

    public void end() {
        setFactor(0);
        process.scheduler.fibers.forEach(Fiber::wake);
    }

    public void aim() {
        if (factor != 0 && draws.oneIn(AIMED_ONE_IN)) {
            isAimed = true;
            Sim.pointsLeft = draws.below(2 << draws.below(AIM_BITS));
        }
    }

    int factor() {
        return factor;
    }

    /** The process has passed so many scheduling points, and may switch from this thread to another. */
    void atSwitch(Fiber fiber, int passed) {
        points += passed;
        if (isAimed && factor != 0 && fiber.canWait()) {
            isAimed = false;
            pause(fiber, 1 + draws.below(1 + draws.below(millisMax)));
        }
    }

    void visit(Fiber fiber, int hash) {
        Place place = places.computeIfAbsent(hash, _ -> new Place());
        boolean isRare = ++place.visits * RARE_ONE_IN <= points;
        if (!isRare || place.pauses >= PAUSES_OF_PLACE_MAX || pauses >= PAUSES_MAX || draws.oneIn(2)
            || !fiber.canWait()) {
            return;
        }
        place.pauses++;
        pauses++;
        pause(fiber, 1 + draws.below(millisMax));
    }

    private void pause(Fiber fiber, int millis) {
        process.output("paused").number("ms", millis).text("text", Stacks.inWords(fiber.stack())).end();
        for (long end = process.now() + millis; factor != 0 && process.now() < end;) {
            fiber.holdUp(end, Wait.Kind.PAUSE);
        }
    }

    private void setFactor(int next) {
        factor = next;
        Sim.placeFactor = next;
    }
}
