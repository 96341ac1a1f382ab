package kraftbed.junit;

import kraftbed.jvm.threads.Draws;
import kraftbed.jvm.threads.LoneProcess;

/**
 * The delays of a seed that ranks the threads by their age. Either the test's own thread runs whenever it can, or the
 * threads that it has started do. A race that nearly every random order decides in one way thus shows its other result.
 */
final class AgePlan implements Plan {
    /** Of so many seeds, one lets older threads run first, and one younger threads. */
    private static final int ROUND = 10;
    private static final int OLDER_FIRST = 4;
    private static final int YOUNGER_FIRST = 5;
    private static final int THREADS_MAX = 1 << 20;
    private static final int PAUSES_MAX = 8;
    private static final int PAUSE_MS_MIN = 16;

    private final long seed;
    private final boolean isOlderFirst;
    /** In every second round, the threads that run first also get time for their sleeps and packets. */
    private int pausesLeft;

    AgePlan(long seed) {
        this.seed = seed;
        isOlderFirst = seed % ROUND == OLDER_FIRST;
        pausesLeft = seed / ROUND % 2 == 0 ? 0 : PAUSES_MAX;
    }

    static boolean takes(long seed) {
        return seed % ROUND == OLDER_FIRST || seed % ROUND == YOUNGER_FIRST;
    }

    @Override
    public Delay at(Moment moment) {
        boolean isHandover = moment.site() == LoneProcess.Site.HANDOVER;
        boolean isStart = moment.isFirst() && moment.site() == LoneProcess.Site.WAKE && moment.elders() > 0;
        if (pausesLeft > 0 && (isOlderFirst ? isStart : isHandover && moment.elders() == 0)) {
            pausesLeft--;
            return new Delay(Delay.Kind.PAUSE, PAUSE_MS_MIN << new Draws(seed ^ moment.id()).below(4));
        }
        return isHandover || moment.isFirst() && moment.isOfThread()
            ? new Delay(Delay.Kind.PRIORITY, isOlderFirst ? 1 + moment.elders() : THREADS_MAX - moment.elders()) : null;
    }
}
