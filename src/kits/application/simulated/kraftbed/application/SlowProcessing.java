package kraftbed.application;

import static kraftbed.application.AimedFaults.draw;
import static kraftbed.kafka.common.release.Internals.valueOf;

import kraftbed.kit.Around;
import kraftbed.kit.Invocation;
import org.apache.kafka.common.utils.Timer;

/**
 * Lets the processing of an instance outlast {@code max.poll.interval.ms}, while its heartbeats go on. That interval is
 * short only during such a fault. So an application that is slow by itself, or that backs off, keeps its partitions.
 */
public final class SlowProcessing {
    private static final String SETTING = "max.poll.interval.ms";
    private static final String INTERNALS = "org.apache.kafka.clients.consumer.internals.";
    private static final int INTERVAL_MS = 2000;
    /** A consumer may notice the end of the interval only at its next heartbeat. */
    private static final int EXCESS_MS_MIN = 1000;
    private static final int EXCESS_MS_MAX = 3000;
    private static final int IN_BURST_MS_MAX = 800;

    private long endsAt;

    /** Runs in the thread whose poll has got records. */
    void onRecords() {
        if (Fault.SLOW_PROCESSING.isDue()) {
            int millis = begin();
            Run.current().tell(new Event.Trouble(), "its polling thread stalls for " + millis + " ms");
            Instance.sleep(millis);
        } else if (Run.current().bursts.isUnderWay()) {
            // Computing takes no simulated time, so a consumer would never fall behind a burst.
            Instance.sleep(1 + draw(IN_BURST_MS_MAX));
        }
    }

    /** Returns the milliseconds for which the caller must hold up the processing. */
    int begin() {
        Fault.SLOW_PROCESSING.spend();
        int millis = INTERVAL_MS + EXCESS_MS_MIN + draw(EXCESS_MS_MAX - EXCESS_MS_MIN);
        endsAt = System.currentTimeMillis() + millis;
        return millis;
    }

    /** These methods test the interval, for the different protocols and releases. */
    @Around({INTERNALS + "Heartbeat.pollTimeoutExpired", INTERNALS + "HeartbeatRequestManager.poll",
        INTERNALS + "AbstractHeartbeatRequestManager.poll", INTERNALS + "StreamsGroupHeartbeatRequestManager.poll"})
    public static Object testInterval(Invocation call) throws Throwable {
        long now = (long) call.arguments()[0];
        if (Instance.current() instanceof Instance instance && now < instance.slowProcessing.endsAt
            && shortensInterval(instance) && valueOf(call.receiver(), "pollTimer") instanceof Timer timer) {
            timer.update(now);
            if (timer.notExpired() && timer.elapsedMs() >= INTERVAL_MS) {
                timer.reset(0);
                Run.current().tell(new Event.Trouble(),
                    "exceeds " + SETTING + ", which is " + INTERVAL_MS + " ms during a stall");
                instance.secondFaults.onFailure(Situation.LATE_POLL);
            }
        }
        return call.proceed();
    }

    static boolean shortensInterval(Instance instance) {
        return !instance.application.keptSettings.contains(SETTING);
    }
}
