package kraftbed.junit;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Two operations of different threads on one variable, of which at least one writes. They have one order in a failing
 * run, and the other order in a passing run that lacks one delay. The later one of each run may be missing there.
 *
 * <p>Both runs are equal up to that delay, which stands at the last moment at which it fails the test. So the
 * operations of the delayed thread's next step are the likeliest to decide.
 *
 * @param first in the failing run
 * @param second in the failing run, or null
 * @param secondPassing the second one in the passing run, where it comes first
 */
record Race(Operation first, Operation second, Operation secondPassing, Rank rank) {
    /** So many operations of the delayed thread are compared, and so many near the failure. */
    private static final int COMPARED_MAX = 100;
    private static final int NEAR = 10;
    private static final int CANDIDATES_MAX = 4;

    /** The best comes first. A <i>result</i> is a value, or the end of a wait, that differs between the runs. */
    enum Rank { RESULT_OF_STEP, RESULT_NEAR_FAILURE, RESULT_AFTER_STEP, ORDER_OF_STEP, OTHER_RESULT }

    /** The likeliest pairs, each with other sites, the best first. */
    static List<Race> between(Timeline failing, Timeline passing) {
        int begin = passing.recorder.stepBegin;
        if (begin < 0 || begin != failing.recorder.stepBegin) {
            return List.of();
        }
        failing.match(passing);
        List<Operation> delayed = passing.operations.stream().skip(begin)
            .filter(it -> it.strand == passing.recorder.delayed).limit(COMPARED_MAX).toList();
        List<Operation> near = failing.operations.stream().skip(begin).filter(it -> it.distance < Timeline.FAR)
            .sorted(Comparator.comparingInt(it -> it.distance)).limit(COMPARED_MAX).toList();
        Search search = new Search(failing, passing, delayed.isEmpty() ? -1 : delayed.getLast().index);
        delayed.forEach(it -> search.around(it.twin, it));
        near.forEach(it -> search.around(it, it.twin));
        return search.best.values().stream().sorted(search.order).limit(CANDIDATES_MAX).toList();
    }

    /** Whether both operations precede the failure. */
    boolean precedesFailure(Timeline failing) {
        return second != null && second.index < failing.endOfTest;
    }

    /** Whether a {@link Swap} can order the operations. The result of a call is decided before its return. */
    boolean isSwappable() {
        return first.phase != Operation.Phase.RETURN && secondPassing.phase != Operation.Phase.RETURN;
    }

    /** Whether the failing thread makes one of the two operations. */
    boolean involves(Timeline failing) {
        return failing.isFailing(first.strand) || second != null && failing.isFailing(second.strand);
    }

    Map<String, Object> told(Timeline failing, Timeline passing) {
        Map<String, Object> told = new HashMap<>(Map.of("object", Words.ofVariable(first), "first",
            withCallBefore(first, failing), "second_passing", withCallBefore(secondPassing, passing)));
        told.put("is_between_workers", !involves(failing));
        List<Operation> earlier = first.variable.writesBefore(first.index);
        told.put("earlier", earlier.isEmpty() || first.site.kind() == Site.Kind.MONITOR ? null
            : Words.of(earlier.getLast(), failing));
        told.put("second", precedesFailure(failing) ? withCallBefore(second, failing) : null);
        told.put("first_passing", first.twin == null ? null : Words.of(first.twin, passing));
        return told;
    }

    private static Map<String, Object> withCallBefore(Operation operation, Timeline run) {
        Map<String, Object> told = Words.of(operation, run);
        told.put("call_before", run.callBefore(operation));
        return told;
    }

    private int distance() {
        return Math.min(first.distance, second == null ? Timeline.FAR : second.distance);
    }

    private int gap() {
        return second == null ? first.twin.index - secondPassing.index : second.index - first.index;
    }

    private static final class Search {
        private final Timeline failing;
        private final Timeline passing;
        /** The index of the last compared operation of the delayed thread in the passing run. */
        private final int lastDelayed;
        private final Comparator<Race> order = Comparator.comparing(Race::rank)
            // Of the operations that overtake the step, one that misses its effect tells most.
            .thenComparing(it -> it.rank == Rank.RESULT_OF_STEP && !it.first.differsFromTwin())
            .thenComparingInt(Race::distance).thenComparingInt(it -> it.first.distance).thenComparingInt(Race::gap);
        /** By the sites of both operations. */
        private final Map<List<Site>, Race> best = new LinkedHashMap<>();

        Search(Timeline failing, Timeline passing, int lastDelayed) {
            this.failing = failing;
            this.passing = passing;
            this.lastDelayed = lastDelayed;
        }

        /** Tries each pair with one operation, which may be missing in one run. */
        void around(Operation inFailing, Operation inPassing) {
            for (Operation it : inFailing == null ? List.<Operation>of() : inFailing.variable.operations()) {
                if (conflict(it, inFailing)) {
                    Operation later = it.index < inFailing.index ? inFailing : it;
                    offer(later == it ? inFailing : it, later, later.twin);
                }
            }
            for (Operation it : inPassing == null ? List.<Operation>of() : inPassing.variable.operations()) {
                if (conflict(it, inPassing)) {
                    Operation earlier = it.index < inPassing.index ? it : inPassing;
                    offer((earlier == it ? inPassing : it).twin, earlier.twin, earlier);
                }
            }
        }

        private static boolean conflict(Operation left, Operation right) {
            return left.strand != right.strand && (left.isWrite() || right.isWrite());
        }

        private void offer(Operation first, Operation second, Operation secondPassing) {
            // The operations before the delay are in both runs, although they have no twins.
            if (first == null || secondPassing == null || first.index >= failing.end
                || isOfCleanUp(secondPassing) || Math.min(first.index, secondPassing.index) < failing.recorder.stepBegin
                || !precedes(first, second) || !precedes(secondPassing, first.twin)) {
                return;
            }
            boolean isDelayed = secondPassing.strand == passing.recorder.delayed && secondPassing.index <= lastDelayed;
            boolean isOfStep = isDelayed && secondPassing.index < passing.recorder.stepEnd;
            boolean hasResult = first.differsFromTwin() || secondPassing.differsFromTwin();
            // The failing thread misses its later operations because it fails.
            boolean isConsequence = (second == null || second.index >= failing.end)
                && secondPassing.strand.id == failing.failing.id;
            if (hasResult && !isConsequence || isOfStep) {
                boolean isNear = first.distance <= NEAR || second != null && second.distance <= NEAR;
                Race race = new Race(first, second, secondPassing, !hasResult ? Rank.ORDER_OF_STEP
                    : isOfStep ? Rank.RESULT_OF_STEP : isNear ? Rank.RESULT_NEAR_FAILURE
                    : isDelayed ? Rank.RESULT_AFTER_STEP : Rank.OTHER_RESULT);
                best.merge(List.of(first.site, secondPassing.site), race,
                    (earlier, later) -> order.compare(later, earlier) < 0 ? later : earlier);
            }
        }

        /** The clean-up cannot cause a failure of the test's method. */
        private boolean isOfCleanUp(Operation inPassing) {
            return inPassing.index >= passing.endOfTest && failing.end <= failing.recorder.endOfMethod();
        }

        private static boolean precedes(Operation earlier, Operation later) {
            return later == null || earlier.index < later.index && earlier.variable == later.variable;
        }
    }
}
