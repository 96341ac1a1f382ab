package kraftbed.junit;

import java.util.BitSet;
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
        String[] digests = new String[plans.size()];
        Timeline[] runs = new Timeline[plans.size()];
        for (int i = 0; i < runs.length; i++) {
            TestRun run = new TestRun(request, plans.get(i), recorders.get(i));
            digests[i] = (String) play.apply(run).get("digest");
            runs[i] = new Timeline(run.recorder, run.exception);
        }
        Race race = runs.length == 1 ? null : Race.between(runs[0], runs[1]);
        LastReads reads = new LastReads(runs[0], race);
        Map<String, Object> told = new HashMap<>(Map.of("digests", List.of(digests), "reads", reads.reads(), "threads",
            race == null ? reads.threads() : List.of()));
        told.put("race", race == null ? null : race.told(runs[0], runs[1]));
        return told;
    }

    private Recorder survey(Message request, Plan plan, BitSet shared) {
        TestRun run = new TestRun(request, plan, Recorder.forSurvey(sites, shared));
        play.apply(run);
        return run.recorder.endSurvey(run.exception);
    }
}
