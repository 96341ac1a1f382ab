package kraftbed.junit;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import kraftbed.jvm.threads.Draws;
import kraftbed.jvm.threads.LoneProcess;
import kraftbed.protocol.Message;

/** Decides which delays a run gets: none, those of a seed, or those of a list. */
interface Plan {
    /**
     * A moment at which one thread can be delayed.
     *
     * @param elders the number of threads that the run has started before this thread
     * @param visit counts the thread's moments at this site and place, from 1
     * @param isFirst whether this is the thread's first moment in the test's method
     * @param elapsedMs since the beginning of the test's method
     */
    record Moment(LoneProcess.Site site, long thread, int elders, int place, int visit, boolean isFirst,
        long elapsedMs) {
        /** Most moments keep their id when other delays are left out. JavaScript can hold such a number. */
        long id() {
            return mix(mix(thread + site.ordinal()) + ((long) place << Integer.SIZE) + visit) >>> 11;
        }

        boolean isOfThread() {
            return site == LoneProcess.Site.POINT || site == LoneProcess.Site.WAKE;
        }
    }

    /** Null for no delay. */
    Delay at(Moment moment);

    static Plan of(Message request) {
        if (request.fields().get("calm") instanceof Message calm) {
            long seed = request.number("seed");
            return AgePlan.takes(seed) ? new AgePlan(seed) : new DrawnPlan(seed, calm);
        }
        Map<Long, Delay> listed = new HashMap<>();
        for (Message delay : request.messages("delays")) {
            Delay.Kind kind = Delay.Kind.valueOf(delay.text("kind").toUpperCase(Locale.ROOT));
            listed.put(delay.number("moment"), new Delay(kind, (int) delay.number("amount")));
        }
        return listed.isEmpty() ? _ -> null : moment -> listed.get(moment.id());
    }

    /** The same plan without the delay at the moment with this id. */
    default Plan without(long id) {
        return moment -> moment.id() == id ? null : at(moment);
    }

    static long mix(long value) {
        return new Draws(value).next();
    }
}
