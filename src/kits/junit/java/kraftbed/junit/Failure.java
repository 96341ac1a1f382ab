package kraftbed.junit;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftbed.jvm.threads.MissingLibrary;
import org.opentest4j.AssertionFailedError;
import org.opentest4j.MultipleFailuresError;

/**
 * The exception that has ended a test.
 *
 * @param place the class of the exception and the line of the test
 */
record Failure(String text, String place) {
    private static final int CAUSES_MAX = 8;
    private static final int FRAMES_MAX = 12;
    private static final int LETTERS_MAX = 2000;
    private static final Pattern TIMEOUT =
        Pattern.compile("(?i)TimeoutException|timed? out|(within|exceeded) (the )?timeout|within \\d+ ?m?s");
    /** JUnit 4 and TestNG give these exceptions the stack of the test. */
    private static final Pattern OF_ENGINE =
        Pattern.compile("org\\.junit\\..*TestTimedOutException|org\\.testng\\..*ThreadTimeoutException");

    /** {@code test} is the name of the test's own method, or null before its call. */
    static Failure of(Throwable thrown, String test) {
        MissingLibrary.checkFailure(thrown);
        List<Throwable> causes = causesOf(thrown);
        List<StackTraceElement> frames = causes.stream().flatMap(Frames::of).toList();
        String line = frames.stream().filter(it -> it.getMethodName().equals(test))
            .findFirst().or(() -> frames.stream().findFirst()).map(it -> " at " + Frames.lineOf(it)).orElse("");
        return new Failure(textOf(thrown), thrown.getClass().getSimpleName() + line);
    }

    static boolean namesTimeout(Throwable thrown) {
        return causesOf(thrown).stream().anyMatch(it -> TIMEOUT.matcher(it.toString()).find());
    }

    /** {@code hasWaitedInVain} says whether the last wait of the failing thread has timed out. */
    static Symptom.Kind kindOf(Throwable thrown, String test, boolean hasWaitedInVain) {
        boolean isOfEngine = OF_ENGINE.matcher(thrown.getClass().getName()).matches()
            || thrown instanceof TimeoutException && Frames.of(thrown).findAny().isEmpty();
        boolean isAssertion = thrown instanceof AssertionError || causesOf(thrown).getLast() instanceof AssertionError;
        if (isOfEngine) {
            return Symptom.Kind.TEST_TIMEOUT;
        } else if (isAssertion && !namesTimeout(thrown)) {
            return hasWaitedInVain ? Symptom.Kind.ASSERTION_AFTER_TIMEOUT : Symptom.Kind.ASSERTION;
        }
        boolean isInTest = thrown.getCause() == null
            && Frames.of(thrown).limit(1).anyMatch(it -> it.getMethodName().equals(test));
        return hasWaitedInVain || namesTimeout(thrown) ? Symptom.Kind.WAIT_TIMEOUT
            : isInTest ? Symptom.Kind.EXCEPTION_IN_TEST : Symptom.Kind.EXCEPTION;
    }

    /** The two values of an assertion of equality, or null. A truth value does not show what it was computed from. */
    static String comparedBy(Throwable thrown) {
        return thrown instanceof AssertionFailedError error && error.isExpectedDefined() && error.isActualDefined()
            && error.getExpected().getType() != Boolean.class
            ? error.getExpected().getStringRepresentation() + " " + error.getActual().getStringRepresentation() : null;
    }

    static String textOf(Throwable thrown) {
        return causesOf(thrown).stream().map(Failure::withFrames).collect(Collectors.joining("\nCaused by: "));
    }

    /** The exception itself comes first. */
    static List<Throwable> causesOf(Throwable thrown) {
        return Stream.iterate(thrown, Objects::nonNull, Failure::causeOf).limit(CAUSES_MAX).toList();
    }

    /**
     * JUnit's own timeout suppresses the interrupt, whose stack shows where the test was blocked. A test of JUnit 4
     * whose clean-up fails too has several failures.
     */
    private static Throwable causeOf(Throwable thrown) {
        if (thrown instanceof MultipleFailuresError several && several.hasFailures()) {
            return several.getFailures().getFirst();
        }
        boolean hasInterrupt = thrown instanceof TimeoutException && thrown.getSuppressed().length > 0;
        return thrown.getCause() == null && hasInterrupt ? thrown.getSuppressed()[0] : thrown.getCause();
    }

    private static String withFrames(Throwable thrown) {
        String text = thrown.toString();
        return text.substring(0, Math.min(text.length(), LETTERS_MAX))
            + Frames.of(thrown).limit(FRAMES_MAX).map(it -> "\n\tat " + it).collect(Collectors.joining());
    }
}
