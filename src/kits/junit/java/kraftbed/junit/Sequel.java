package kraftbed.junit;

import java.util.ArrayList;
import java.util.List;
import kraftbed.jvm.threads.LoneProcess;

/** The moments of one thread that follow a given moment. A delay at that moment could be moved to each of them. */
final class Sequel {
    private static final int MOMENTS_MAX = 4096;

    final List<Long> moments = new ArrayList<>();
    private final long followed;
    /** Null unless the run is observed. */
    private final Recorder recorder;
    private Plan.Moment first;

    Sequel(long followed, Recorder recorder) {
        this.followed = followed;
        this.recorder = recorder;
    }

    void onMoment(Plan.Moment moment) {
        if (first == null && moment.id() == followed) {
            first = moment;
            if (recorder != null) {
                recorder.beginStep();
            }
        } else if (first != null && moment.thread() == first.thread() && moments.size() < MOMENTS_MAX
            && (moment.site() == LoneProcess.Site.POINT || moment.site() == LoneProcess.Site.WAKE)) {
            if (recorder != null && moments.isEmpty()) {
                recorder.endStep();
            }
            moments.add(moment.id());
        }
    }
}
