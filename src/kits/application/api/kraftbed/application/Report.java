package kraftbed.application;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The parts of a result that a test shows. {@code src/report/schema} describes kraftbed's JSON.
 *
 * @param runs the runs, in words
 * @param knownFindings the defects of Kafka that the runs have met
 * @param neverMet the situations that no run of a sweep has met, in words
 * @param problem the run to show; empty if no run is to blame for the verdict
 */
record Report(String runs, List<String> knownFindings, List<String> neverMet, Optional<Problem> problem) {
    /** A run that has not passed, with the folder of its files. {@code text} is its message and its story. */
    record Problem(String seed, Path folder, String text) {
        private static Problem of(Json run, Path base) {
            return new Problem(run.text("seed_text"), base.resolve(run.text("folder")).normalize(), textOf(run));
        }
    }

    /** Reads the {@code sweep.json} of this folder. */
    static Report ofSweep(Json sweep, Path folder) {
        // Of several failures, the longest story has the most to go by.
        Optional<Json> shown = sweep.list("failures").stream()
            .filter(failure -> failure.has("folder") && isNew(failure, sweep))
            .max(Comparator.comparing(failure -> failure.text("causes").length()));
        return new Report(sweep.text("runs_made") + " runs" + doubtOf(sweep), names(sweep.list("known")),
            Situation.neverMet(sweep), shown.map(failure -> Problem.of(failure, folder)));
    }

    private static String doubtOf(Json sweep) {
        boolean isUnsure = sweep.has("baseline") && sweep.get("baseline").has("old_unsure")
            && !sweep.get("baseline").text("old_unsure").equals("0");
        return isUnsure ? " (an older kraftbed has made the baseline, which cannot tell the test's checks apart)" : "";
    }

    /** Reads the output of {@code run}. */
    static Report ofRun(Json run) {
        List<Json> known = run.has("known") ? run.get("known").list("findings") : List.of();
        return new Report("this seed", names(known), List.of(),
            Optional.of(run).filter(it -> it.has("message")).map(it -> Problem.of(it, Path.of(""))));
    }

    /** The words for the output of {@code shrink}. {@code replay} is the line that runs the smaller scenario. */
    static String ofShrink(Json shrunk, String replay) {
        String limit = !shrunk.has("limit") ? "" : shrunk.text("limit").equals("time")
            ? "\nthe search ended at its time limit; with a longer -Dkraftbed.time it may find a smaller run"
            : "\nthe search ended at its limit of events";
        return textOf(shrunk) + "\n" + replay + "\nleft after " + shrunk.text("runs") + " runs: " + shrunk.text("left")
            + limit;
    }

    /** The words for the output of {@code keep}. */
    static String ofKeep(Json kept) {
        String measured =
            kept.text("file") + ": " + kept.text("failed") + " of " + kept.text("tried") + " new seeds fail";
        return (kept.has("runs")
            ? "KEPT " + measured + "; " + kept.text("runs") + " runs miss this bug less than once in 1,000 tests"
            : "TOO RARE " + measured + ", so a pass of this file proves nothing; try a longer -Dkraftbed.time")
            + "\nfrom now on, the test runs this file first";
    }

    private static String textOf(Json run) {
        return run.text("message") + "\n\n" + run.text("causes");
    }

    /** With the option {@code --baseline}, a sweep also lists old failures, which do not fail it. */
    private static boolean isNew(Json failure, Json sweep) {
        return !sweep.has("baseline") || sweep.get("baseline").list("failures").stream()
            .anyMatch(it -> it.text("signature").equals(failure.text("signature")) && it.text("status").equals("new"));
    }

    private static List<String> names(List<Json> findings) {
        return findings.stream().map(finding -> finding.text("name")).toList();
    }
}
