package kraftbed.application;

import static kraftbed.application.AimedFaults.draw;
import static kraftbed.application.AimedFaults.oneIn;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * Knows whether an instance is handling a failure or a rebalance, and often lets another fault follow meanwhile. Error
 * handlers mostly work alone, and have their bugs where a second event interrupts them.
 */
final class SecondFaults {
    /** For this time after a failure, the instance counts as handling that failure. */
    private static final int HANDLING_MS = 3000;
    private static final int AFTER_FAILURE_ONE_IN = 2;
    private static final int AFTER_REBALANCE_ONE_IN = 8;
    /** The delay of a stop is below 2 to the power of this number, in milliseconds. */
    private static final int DELAY_BITS_MAX = 10;

    private final Instance instance;
    /** Null until the first failure. */
    private Situation failure;
    private long failedAt;
    private boolean isJoining;
    private long assignedAt;
    /** Only a process can stop itself, so a stop that another process has chosen waits for the next request. */
    private boolean isToStop;

    SecondFaults(Instance instance) {
        this.instance = instance;
    }

    /** A dependency may call this method in its own process. */
    void onFailure(Situation kind) {
        Situations.meet(kind);
        if (isHandlingOtherThan(kind)) {
            Situations.meet(Situation.SECOND_FAULT);
        }
        if (isJoining) {
            Situations.meet(Situation.REBALANCE_AFTER_FAILURE);
        }
        boolean isFirst = !isHandling();
        failure = kind;
        failedAt = System.currentTimeMillis();
        if (isFirst) {
            follow(AFTER_FAILURE_ONE_IN);
        }
    }

    /** A member of a classic group asks to join. The other protocols show a rebalance only by its result. */
    void onJoin() {
        onRebalance();
        isJoining = true;
    }

    void onAssignment() {
        onRebalance();
        isJoining = false;
        assignedAt = System.currentTimeMillis();
    }

    /** An application that exits at each failure has no handling that a fault could interrupt. */
    void onPoll() {
        if (failure != null) {
            Situations.allow(Situation.SECOND_FAULT);
            if (instance.hasJoined) {
                Situations.allow(Situation.REBALANCE_AFTER_FAILURE);
            }
        }
    }

    /** Runs in the instance's own process. */
    void stopIfChosen() {
        if (isToStop) {
            isToStop = false;
            Instance.after(Duration.ofMillis(draw(1 << draw(DELAY_BITS_MAX + 1))), this::stop);
        }
    }

    boolean isUnsettled() {
        return isHandling() || isJoining || System.currentTimeMillis() < assignedAt + HANDLING_MS;
    }

    boolean isHandlingOtherThan(Situation kind) {
        return isHandling() && failure != kind;
    }

    private boolean isHandling() {
        return System.currentTimeMillis() < failedAt + HANDLING_MS;
    }

    private void onRebalance() {
        if (isHandling()) {
            Situations.meet(Situation.REBALANCE_AFTER_FAILURE);
        }
        if (!isJoining && instance.hasJoined) {
            follow(AFTER_REBALANCE_ONE_IN);
        }
    }

    private void follow(int odds) {
        Run.current().bursts.invite();
        if (!Fault.SECOND_FAULTS.isLeft() || !oneIn(odds)) {
            return;
        }
        Fault.SECOND_FAULTS.spend();
        List<Instance> peers = Run.current().instances.values().stream()
            .filter(it -> it != instance && !Collections.disjoint(it.groups, instance.groups)).toList();
        if (!peers.isEmpty() && oneIn(2)) {
            peers.get(draw(peers.size())).secondFaults.isToStop = true;
        } else if (oneIn(2)) {
            instance.requestFaults.hitNextRequest();
        } else {
            isToStop = true;
            if (Instance.current() == instance) {
                stopIfChosen();
            }
        }
    }

    private void stop() {
        if (Run.current().phase != Run.Phase.FAULTS) {
            return;
        }
        if (isHandling()) {
            Situations.meet(Situation.SECOND_FAULT);
        }
        if (oneIn(2)) {
            AimedFaults.strike();
        } else {
            Run.current().tell(new Event.Trouble(), "is asked to stop");
            instance.shutdown();
        }
    }
}
