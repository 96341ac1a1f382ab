package kraftbed.junit;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftbed.jvm.classes.Statements;
import kraftbed.jvm.threads.LoneProcess;
import org.opentest4j.MultipleFailuresError;

/**
 * The parts of a failure that other seeds, and later versions of the code, share with that failure.
 *
 * <p>An assertion or a wait is known by its statement, and by the test's statement that has led there. Any other
 * exception is known by its message and by the method that has thrown it.
 */
final class Symptom {
    private static final Pattern EXCEPTION = Pattern.compile("\\b[A-Z]\\w*(Exception|Error)\\b");

    /** The values of {@code SymptomKind} in kraftbed's {@code src/junit/symptom.rs}. */
    enum Kind {
        ASSERTION, EXCEPTION_IN_TEST, EXCEPTION, ASSERTION_AFTER_TIMEOUT, WAIT_TIMEOUT, TEST_TIMEOUT, BLOCKED, CRASH;

        boolean isTimeout() {
            return this == ASSERTION_AFTER_TIMEOUT || this == WAIT_TIMEOUT || this == TEST_TIMEOUT;
        }
    }

    /** One exception, or the place at which a run has ended. */
    private record Part(String exception, String message, boolean isOfStatement, StackTraceElement[] stack) { }

    private Symptom() { }

    /** Call it after the run. {@code test} is the name of the test's own method, or null. */
    static Map<String, Object> of(Kind kind, List<Throwable> failures, String test, LoneProcess process) {
        // The methods of an exception are the user's code, which must not reach the real machine.
        List<Part> parts = process.inspect(() -> failures.stream().flatMap(Symptom::partsOf).toList());
        return told(kind, Objects.requireNonNullElse(parts, List.of()), test);
    }

    static Map<String, Object> ofEnding(LoneProcess.Ending ending, String test) {
        boolean isBlocked = ending.reason() == LoneProcess.Reason.BLOCKED;
        Part part = new Part("", firstLine(ending.text()), isBlocked, ending.stack().toArray(StackTraceElement[]::new));
        return told(isBlocked ? Kind.BLOCKED : Kind.CRASH, List.of(part), test);
    }

    private static Stream<Part> partsOf(Throwable failure) {
        if (failure instanceof MultipleFailuresError several && several.hasFailures()) {
            return several.getFailures().stream().flatMap(Symptom::partsOf);
        }
        List<Throwable> causes = Failure.causesOf(failure);
        boolean isTimeout = Failure.namesTimeout(failure);
        return causes.stream().map(cause -> {
            String text = Objects.requireNonNullElse(cause.getMessage(), "");
            boolean isAssertion = cause instanceof AssertionError;
            // These messages have the values of one run.
            String message = isTimeout || cause != causes.getLast() ? ""
                : isAssertion ? exceptionsIn(text) : firstLine(text);
            return new Part(cause.getClass().getSimpleName(), message, isAssertion || isTimeout, cause.getStackTrace());
        });
    }

    /** One assertion often stands for any error that the test has collected from its threads. */
    private static String exceptionsIn(String message) {
        return EXCEPTION.matcher(message).results().map(MatchResult::group).distinct().sorted()
            .collect(Collectors.joining(" "));
    }

    private static String firstLine(String text) {
        return Words.shortened(text.strip());
    }

    private static Map<String, Object> told(Kind kind, List<Part> parts, String test) {
        return Map.of("kind", kind.name().toLowerCase(Locale.ROOT), "parts",
            parts.stream().map(part -> told(part, test)).toList());
    }

    private static Map<String, Object> told(Part part, String test) {
        // The statement says more about a throw of the test than a message with random ids.
        boolean isThrownByTest = part.stack.length > 0 && part.stack[0].getMethodName().equals(test);
        String message = isThrownByTest && !part.isOfStatement ? exceptionsIn(part.message) : part.message;
        return Map.of("exception", part.exception, "message", message, "places", placesOf(part, test));
    }

    private static List<String> placesOf(Part part, String test) {
        List<StackTraceElement> frames = Frames.written(part.stack).toList();
        if (frames.isEmpty()) {
            return List.of();
        }
        StackTraceElement ofProject = frames.stream().filter(Frames::isOfProject).findFirst().orElse(frames.getFirst());
        Optional<StackTraceElement> ofTest = frames.stream().filter(it -> it.getMethodName().equals(test)).findFirst();
        List<String> places = new ArrayList<>();
        if (part.isOfStatement) {
            places.add(Statements.nameOf(ofProject));
            ofTest.map(Statements::nameOf).ifPresent(places::add);
        } else {
            // A library's check throws for many callers, and the test's own method may throw in many statements.
            boolean isInTest = ofTest.filter(ofProject::equals).isPresent();
            if (frames.getFirst() != ofProject) {
                places.add(Statements.methodOf(frames.getFirst()));
            }
            places.add(isInTest ? Statements.nameOf(ofProject) : Statements.methodOf(ofProject));
        }
        return places.stream().distinct().toList();
    }
}
