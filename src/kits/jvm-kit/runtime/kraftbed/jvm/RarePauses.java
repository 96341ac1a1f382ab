package kraftbed.jvm;

import java.util.HashMap;
import java.util.Map;

/**
 * Long pauses of single threads, at a few places that a server rarely visits: the protocol's {@code rare_pauses}.
 *
 * <p>A number of the run picks the places. The counts of the process say which of them are rare.
 */
public final class RarePauses {
    /** A place is picked if the product of its hash and the factor is above this: one place in 32. */
    static final int PICKED_ABOVE = Integer.MAX_VALUE - (1 << 27);
    /** A rare place has had at most one visit for so many scheduling points. */
    private static final int RARE_ONE_IN = 4000;
    private static final int PAUSES_OF_PLACE_MAX = 2;
    private static final int PAUSES_MAX = 12;

    private final NodeProcess process;
    private final Draws draws;
    private final Map<Integer, Place> places = new HashMap<>();
    private int factor;
    private int millisMax;
    private long points;
    private int pauses;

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

    int factor() {
        return factor;
    }

    void count(int passed) {
        points += passed;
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
        int millis = 1 + draws.below(millisMax);
        process.output("paused").number("ms", millis).text("text", Stacks.inWords(fiber.stack())).end();
        for (long end = process.now() + millis; factor != 0 && process.now() < end;) {
            fiber.block(end);
        }
    }

    private void setFactor(int next) {
        factor = next;
        Sim.placeFactor = next;
    }
}
