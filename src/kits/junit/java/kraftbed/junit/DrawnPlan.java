package kraftbed.junit;

import kraftbed.jvm.threads.Draws;
import kraftbed.protocol.Message;

/**
 * The delays of a seed. The seed draws one order of threads, and which kinds of lost time the run has.
 *
 * <p>The size of the calm run scales all rates, so that a unit test and a cluster both get a useful number of delays.
 * The n-th visit of a thread at a place has 1/n of the first visit's chance, so that loops do not take all delays.
 */
final class DrawnPlan implements Plan {
    private static final int SWITCHES_MAX = 4000;
    private static final int PRIORITIES = 1 << 20;
    private static final int[] LONGEST_MS = {8, 64, 400, 400};

    private final long salt;
    private final Order order;
    private final double switchChance;
    private final int longestMs;
    /** After this time, no more time is lost, so that a test which stays blocked has no excuse. */
    private final long endMs;
    private final double computingChance;
    private final double pauseChance;
    private final double freezeChance;
    private final double slowThreadChance;
    private final double lateWakeChance;
    /** A background thread has few of a run's moments, so the slow threads pause at a rate of their own. */
    private final double slowPauseChance;
    private final double packetChance;
    private final double syncChance;
    private int demotions;

    private enum Order {
        RANDOM_SWITCHES,
        /** Each thread has a random priority, and at a few moments the running thread gets the lowest. */
        PCT,
        /** A thread draws a new priority at most of its moments. */
        POS,
        /** The priority belongs to the place in the code, so threads that run the same code gather at one line. */
        PLACES
    }

    DrawnPlan(long seed, Message calm) {
        // One seed gives each test another plan, so that many tests with few seeds meet all kinds of delay.
        long number = seed + Plan.mix(calm.number("points"));
        Draws draws = new Draws(Plan.mix(number));
        double weight = Math.max(1, calm.number("weight"));
        salt = draws.next();
        order = Order.values()[(int) Long.remainderUnsigned(number, Order.values().length)];
        switchChance = switch (order) {
            case RANDOM_SWITCHES -> Math.min(1, SWITCHES_MAX / weight) / (2 << draws.below(3));
            case PCT -> Math.pow(weight, fraction(draws.next()) / 2) / weight;
            case POS, PLACES -> SWITCHES_MAX / weight;
        };
        longestMs = LONGEST_MS[draws.below(LONGEST_MS.length)];
        endMs = draws.oneIn(5) ? 0 : 2 * calm.number("ms") + 8L * longestMs;
        computingChance = Math.min(0.05, (1 << draws.below(9)) / Math.max(1.0, calm.number("points")));
        pauseChance = draws.oneIn(3) ? 0 : Math.pow(weight, fraction(draws.next()) / 2) / weight;
        freezeChance = draws.oneIn(4) ? 2 / weight : 0;
        slowThreadChance = draws.oneIn(2) ? 1.0 / (2 << draws.below(4)) : 0;
        lateWakeChance = 1.0 / (1 << draws.below(4));
        slowPauseChance = draws.oneIn(2) ? 1.0 / (8 << draws.below(5)) : 0;
        packetChance = draws.oneIn(2) ? 1.0 / (2 << draws.below(5)) : 0;
        syncChance = draws.oneIn(3) ? 1.0 / (2 << draws.below(3)) : 0;
    }

    @Override
    public Delay at(Moment moment) {
        Draws draws = new Draws(salt ^ moment.id());
        Delay lost = moment.elapsedMs() < endMs ? lostTime(moment, draws) : null;
        return lost == null && moment.isOfThread() ? reordering(moment, draws) : lost;
    }

    private Delay lostTime(Moment moment, Draws draws) {
        double drawn = fraction(draws.next());
        boolean isSlow = fraction(Plan.mix(salt + moment.thread())) < slowThreadChance;
        double anyPauseChance = freezeChance + pauseChance + (isSlow ? slowPauseChance : 0);
        return switch (moment.site()) {
            case HANDOVER -> null;
            case PACKET -> drawn < packetChance ? lasting(Delay.Kind.PACKET, longestMs / 4, draws) : null;
            case SYNC -> drawn < syncChance ? lasting(Delay.Kind.SYNC, longestMs / 4, draws) : null;
            case WAKE -> isSlow && drawn < lateWakeChance ? lasting(Delay.Kind.PAUSE, longestMs, draws) : null;
            case POINT -> drawn * moment.visit() < freezeChance ? lasting(Delay.Kind.FREEZE, longestMs, draws)
                : drawn * moment.visit() < anyPauseChance ? lasting(Delay.Kind.PAUSE, longestMs, draws)
                : 1 - drawn < computingChance ? new Delay(Delay.Kind.PAUSE, 1) : null;
        };
    }

    private Delay reordering(Moment moment, Draws draws) {
        if (order == Order.PLACES) {
            Draws ofPlace = new Draws(salt + moment.place());
            return fraction(ofPlace.next()) * moment.visit() < switchChance ? anyPriority(ofPlace) : null;
        } else if (order != Order.RANDOM_SWITCHES && moment.isFirst()) {
            return anyPriority(draws);
        } else if (fraction(draws.next()) * moment.visit() >= switchChance) {
            return null;
        }
        return order == Order.RANDOM_SWITCHES ? new Delay(Delay.Kind.SWITCH, 0)
            : order == Order.POS ? anyPriority(draws) : new Delay(Delay.Kind.PRIORITY, PRIORITIES + ++demotions);
    }

    private static Delay anyPriority(Draws draws) {
        return new Delay(Delay.Kind.PRIORITY, 1 + draws.below(PRIORITIES));
    }

    /** Short times are more frequent. */
    private static Delay lasting(Delay.Kind kind, int millisMax, Draws draws) {
        return new Delay(kind, 1 + draws.below(Math.max(1, millisMax >> draws.below(3))));
    }

    private static double fraction(long random) {
        return (random >>> 11) * 0x1p-53;
    }
}
