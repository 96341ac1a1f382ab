package kraftbed.application;

import java.util.List;
import java.util.stream.Stream;

/** A situation that leads into the error paths of an application. A passing test names those that no run has met. */
enum Situation {
    LARGE_POLL("a poll with " + Situation.LARGE_POLL_RECORDS + " or more records"),
    MIXED_POLL("a poll with records of several partitions"),
    FAILED_CALL("a failed call to a database or an HTTP service"),
    LATE_POLL("processing that outlasts max.poll.interval.ms"),
    FAILED_COMMIT("a commit that is refused or gets no response"),
    FAILED_SEND("a failed send"),
    REBALANCE_AFTER_FAILURE("a rebalance while an instance handles a failure"),
    SECOND_FAULT("a second fault while an instance handles a failure");

    static final int LARGE_POLL_RECORDS = 10;
    /** The checklists on which runs report. The jars of users look for these names, and for those of the constants. */
    static final String POSSIBLE = "possible situations";
    static final String MET = "situations that were met";

    private final String words;

    Situation(String words) {
        this.words = words;
    }

    /** The situations that the application can meet and has not, in words, by this {@code sweep.json}. */
    static List<String> neverMet(Json sweep) {
        return Stream.of(values()).filter(it -> it.isOn(POSSIBLE, sweep) && !it.isOn(MET, sweep)).map(it -> it.words)
            .toList();
    }

    private boolean isOn(String checklist, Json sweep) {
        return sweep.has("exercised") && sweep.get("exercised").has("used:" + checklist + ": " + name());
    }
}
