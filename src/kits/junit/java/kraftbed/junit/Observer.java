package kraftbed.junit;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import kraftbed.jvm.classes.ProgramClasses;
import kraftbed.protocol.Message;

/**
 * Explains a failing run by its operations, and compares it with the run that lacks one of its delays.
 *
 * <p>Classes that are already loaded get no {@link Probes}, so a JVM that explains runs gets no other requests.
 */
final class Observer {
    private final Function<TestRun, Map<String, Object>> play;
    private final Sites sites = new Sites();

    Observer(Function<TestRun, Map<String, Object>> play) {
        this.play = play;
    }

    /** The request's {@code followed} is the moment of the compared delay. The digests let kraftbed check both runs. */
    Map<String, Object> explain(Message request) {
        ProgramClasses.editWith(bytes -> Probes.addTo(bytes, sites));
        Plan plan = Plan.of(request);
        List<Plan> plans = request.fields().get("followed") instanceof Long moment
            ? List.of(plan, plan.without(moment)) : List.of(plan);
        BitSet shared = new BitSet();
        List<Recorder> recorders = plans.stream().map(it -> survey(request, it, shared)).toList();
        List<Map<String, Object>> results = new ArrayList<>();
        Timeline[] runs = new Timeline[plans.size()];
        for (int i = 0; i < runs.length; i++) {
            TestRun run = new TestRun(request, plans.get(i), recorders.get(i));
            results.add(play.apply(run));
            runs[i] = new Timeline(run.recorder, run.exception);
        }
        List<Race> candidates = runs.length == 1 ? List.of() : Race.between(runs[0], runs[1]);
        // The story can only confirm a race whose operations both precede the failure.
        Race decisive = candidates.stream().sorted(Comparator.comparing(it -> !it.precedesFailure(runs[0])))
            .filter(it -> decides(it, request, results.getFirst())).findFirst().orElse(null);
        Race race = decisive != null || candidates.isEmpty() ? decisive : candidates.getFirst();
        LastReads reads = new LastReads(runs[0], race);
        List<Object> digests = results.stream().map(it -> it.get("digest")).toList();
        Map<String, Object> told = new HashMap<>(Map.of("digests", digests, "reads", reads.reads(), "threads",
            race == null ? reads.threads() : List.of(), "order_decides", decisive != null));
        told.put("race", race == null ? null : race.told(runs[0], runs[1]));
        return told;
    }

    /** Whether two runs differ only in the order of the race's operations, and one fails as before and one passes. */
    private boolean decides(Race race, Message request, Map<String, Object> failed) {
        for (Swap.Side continuing : race.isSwappable() ? List.of(Swap.Side.values()) : List.<Swap.Side>of()) {
            Swap swapped = new Swap(race, Swap.Side.B, continuing);
            if (!steer(request, swapped).get("outcome").equals("passed") || !swapped.hasMet()) {
                continue;
            }
            Swap control = new Swap(race, Swap.Side.A, continuing);
            Map<String, Object> result = steer(request, control);
            if (control.hasMet() && !result.get("outcome").equals("passed")
                && result.get("place").equals(failed.get("place"))) {
                return true;
            }
        }
        return false;
    }

    private Map<String, Object> steer(Message request, Swap swap) {
        return play.apply(new TestRun(request, Plan.of(request), Recorder.steering(sites, swap)));
    }

    private Recorder survey(Message request, Plan plan, BitSet shared) {
        TestRun run = new TestRun(request, plan, Recorder.forSurvey(sites, shared));
        play.apply(run);
        return run.recorder.endSurvey(run.exception);
    }
}
