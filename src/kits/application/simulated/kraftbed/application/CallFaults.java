package kraftbed.application;

/** Draws the fate of each call that an instance makes to a database or an HTTP service. */
final class CallFaults {
    private static final int SLOW_MS_MAX = 2000;
    private static final int SLOW_ONE_IN = 100;
    private static final int FAILS_ONE_IN = 100;

    /** A call waits for {@code delayMs} before the call takes effect. */
    record Fate(int delayMs, Loss loss) { }

    /** A call that loses its response has taken effect. */
    enum Loss { NONE, REQUEST, RESPONSE }

    /** {@code caller} is null unless an instance calls. An HTTP service asks in its own process. */
    Fate draw(Instance caller) {
        if (caller == null || Run.current().phase != Run.Phase.FAULTS) {
            return new Fate(0, Loss.NONE);
        }
        int delayMs = AimedFaults.draw(SLOW_ONE_IN) == 0 ? AimedFaults.draw(SLOW_MS_MAX) : 0;
        return new Fate(delayMs, AimedFaults.draw(FAILS_ONE_IN) > 0 ? Loss.NONE
            : AimedFaults.draw(2) == 0 ? Loss.REQUEST : Loss.RESPONSE);
    }
}
