package kraftbed.application;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ReportTest {
    private static final String FAILURES = """
        "runs_made": 9, "failures": [
          {"causes": "killed", "folder": "../2", "message": "late", "seed_text": "2", "signature": "a"},
          {"causes": "reads\\n\\nkilled", "folder": "../7", "message": "lost", "seed_text": "7", "signature": "b"},
          {"causes": "the longest story of all", "folder": null, "message": "m", "seed_text": "8", "signature": "c"}]
        """;

    @Test
    void aSweepThatPassesHasItsRunsAndKnownFindings() {
        Report report = sweep("""
            "runs_made": 6, "failures": [], "known": [{"name": "one", "ticket": null}, {"name": "other"}]""");
        assertEquals(new Report("6 runs", List.of("one", "other"), List.of(), Optional.empty()), report);
    }

    @Test
    void aSweepShowsTheLongestStoryThatHasAFolder() {
        assertEquals(new Report.Problem("7", Path.of("sim-results/shop/7"), "lost\n\nreads\n\nkilled"),
            sweep(FAILURES).problem().orElseThrow());
    }

    @Test
    void aSweepShowsNoFailureThatItsBaselineHasToo() {
        String baseline = """
            , "baseline": {"failures": [{"signature": "a", "status": "%s"}, {"signature": "b", "status": "old"}]}""";
        assertEquals("2", sweep(FAILURES + baseline.formatted("new")).problem().orElseThrow().seed());
        assertEquals(Optional.empty(), sweep(FAILURES + baseline.formatted("old")).problem());
    }

    @Test
    void aRunThatPassesHasItsKnownFindings() {
        Json run = Json.parse("""
            {"message": null, "known": {"findings": [{"name": "one"}], "verdict": "passed"}}""");
        assertEquals(new Report("this seed", List.of("one"), List.of(), Optional.empty()), Report.ofRun(run));
    }

    @Test
    void aRunThatFailsNamesItsOwnFolder() {
        Json run = Json.parse("""
            {"causes": "killed", "folder": "sim-results/kept-lost/3", "message": "lost", "seed_text": "3"}""");
        Report.Problem expected = new Report.Problem("3", Path.of("sim-results/kept-lost/3"), "lost\n\nkilled");
        assertEquals(new Report("this seed", List.of(), List.of(), Optional.of(expected)), Report.ofRun(run));
    }

    @Test
    void aSmallerRunSaysWhichLimitHasEndedTheSearch() {
        String text = """
            {"causes": "killed\\n", "left": "2 nodes", "limit": %s, "message": "lost", "runs": 12}""";
        String whole = "lost\n\nkilled\n\nreplay: mvn\nleft after 12 runs: 2 nodes";
        assertEquals(whole, Report.ofShrink(Json.parse(text.formatted("null")), "replay: mvn"));
        assertTrue(Report.ofShrink(Json.parse(text.formatted("\"time\"")), "").contains("-Dkraftbed.time"));
        assertTrue(Report.ofShrink(Json.parse(text.formatted("\"events\"")), "").endsWith("limit of events"));
    }

    @Test
    void aKeptFailureSaysWhetherItsPassProvesAnything() {
        String text = """
            {"failed": 3, "file": "lost.json", "runs": %s, "tried": 8}""";
        String kept = Report.ofKeep(Json.parse(text.formatted("40")));
        assertTrue(kept.startsWith("KEPT lost.json: 3 of 8 new seeds fail; 40 runs"), kept);
        assertTrue(Report.ofKeep(Json.parse(text.formatted("null"))).startsWith("TOO RARE lost.json"));
    }

    private static Report sweep(String members) {
        return Report.ofSweep(Json.parse("{" + members + "}"), Path.of("sim-results/shop/sweep"));
    }
}
