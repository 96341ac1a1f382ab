package kraftbed;

import java.util.Objects;

/**
 * Assertions about the results that Kafka documents, and that the simulator cannot see. A failure is kept until the
 * end of the step, because Kafka catches the exceptions of its callbacks. The node then reports it as a crash.
 */
final class Contract {
    /** The first failure of this step, or null. */
    private static String failure;

    private Contract() {
    }

    /** Failures are grouped by their text up to the first digit, so the rule has none. */
    static void check(boolean holds, String rule, String format, Object... values) {
        if (!holds && failure == null)
            failure = "Kafka breaks the rule that " + rule + ": " + String.format(format, values);
    }

    static void checkEqual(String rule, Object found, Object expected) {
        check(Objects.equals(found, expected), rule, "found %s, expected %s", found, expected);
    }

    static boolean isBroken() {
        return failure != null;
    }

    /** The failure since the last call, or null. */
    static String take() {
        String taken = failure;
        failure = null;
        return taken;
    }
}
