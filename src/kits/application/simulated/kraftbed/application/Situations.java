package kraftbed.application;

import kraftbed.kit.Checklist;

/** Puts {@link Situation}s on their two checklists, which a sweep sums up. */
final class Situations {
    private Situations() { }

    /** The application does the kind of work in which this situation can arise. */
    static void allow(Situation situation) {
        new Checklist(Situation.POSSIBLE).use(situation.name());
    }

    static void meet(Situation situation) {
        new Checklist(Situation.MET).use(situation.name());
    }
}
