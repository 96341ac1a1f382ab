package kraftbed.junit;

import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** Operations, variables and values as a story names them. No method here runs code of the program. */
final class Words {
    private static final int LETTERS_OF_VALUE = 40;
    private static final int LETTERS_OF_LINE = 200;
    /** A log line belongs to an operation if at most so many operations lie between them. */
    private static final int LOG_DISTANCE = 12;

    private Words() { }

    static Map<String, Object> of(Operation operation, Timeline run) {
        Map<String, Object> told = new HashMap<>(Map.of("thread", operation.threadName, "at_ms",
            operation.atMs, "action", actionOf(operation), "stack", Frames.told(operation.frames())));
        told.put("log", operation.isWrite() ? logOf(operation, run) : null);
        return told;
    }

    static Map<String, Object> of(Recorder.Activity activity) {
        List<StackTraceElement> ofJdk = Arrays.stream(activity.stack())
            .takeWhile(it -> it.getModuleName() != null).filter(it -> !it.getClassName().startsWith("kraftbed."))
            .toList();
        List<StackTraceElement> frames = Frames.written(activity.stack()).toList();
        String call = ofJdk.isEmpty() || frames.isEmpty() ? "" : " in " + ofMethod(ofJdk.getLast());
        String action = switch (activity.state()) {
            case TERMINATED -> "has ended";
            case NEW, RUNNABLE -> activity.stack().length == 0 ? "is started, but has not run yet" : "could go on";
            case BLOCKED -> "waits for a monitor";
            case WAITING, TIMED_WAITING -> "waits" + call;
        };
        return Map.of("thread", activity.strand().thread.getName(), "action", action, "stack", Frames.told(frames));
    }

    static String ofVariable(Operation operation) {
        if (operation.variable.field() != null) {
            return "the field " + operation.variable.field();
        }
        // The first operation is on the collection itself, and a later one may be on its iterator.
        Object target = operation.variable.operations().getFirst().target();
        String type = target instanceof Class<?> named ? "class " + ofClass(named.getName())
            : target == null ? "object" : ofClass(target.getClass().getTypeName());
        String object = operation.variable.operations().stream()
            .filter(it -> it.holder != null && it.object == target).findFirst()
            .map(it -> "the " + type + " in " + ofField(it.holder))
            .orElse(target instanceof Class ? "the " + type : withArticle(type));
        Site.Kind kind = operation.site.kind();
        return kind == Site.Kind.MONITOR || kind == Site.Kind.SIGNAL ? "the monitor of " + object : object;
    }

    /** An anonymous class keeps each local variable that it uses in a field. */
    static String ofField(Site site) {
        return site.name().startsWith("val$") ? "the variable " + site.name().substring("val$".length())
            : ofClass(site.owner()) + "." + site.name();
    }

    static String ofMethod(StackTraceElement frame) {
        return ofClass(frame.getClassName()) + "." + frame.getMethodName();
    }

    static String ofClass(String name) {
        int lambda = name.indexOf("$$Lambda");
        return lambda >= 0 ? "lambda of " + ofClass(name.substring(0, lambda))
            : name.substring(Math.max(name.lastIndexOf('.'), name.lastIndexOf('/')) + 1);
    }

    /** Whether {@link #ofValue} shows the whole value. */
    static boolean isPlain(Object value) {
        return value == null || value instanceof Enum || value instanceof String || value instanceof Boolean
            || value instanceof Character
            || value instanceof Number && value.getClass().getName().startsWith("java.lang.");
    }

    static String ofValue(Object value) {
        return switch (value) {
            case null -> "null";
            case Enum<?> constant -> constant.name();
            case String text -> '"' + cut(text, LETTERS_OF_VALUE) + '"';
            // Two small counters in one number are legible only in this form.
            case Long both when both != both.intValue() && both >> 32 == (short) (both >> 32)
                && both.intValue() == both.shortValue() -> "0x%x_%08x".formatted(both >>> 32, both.intValue());
            default -> isPlain(value) ? value.toString() : withArticle(ofClass(value.getClass().getTypeName()));
        };
    }

    static String shortened(String line) {
        return cut(line.lines().findFirst().orElse(""), LETTERS_OF_LINE);
    }

    private static String actionOf(Operation operation) {
        Site site = operation.site;
        if (site.kind() == Site.Kind.FIELD) {
            return (site.mayWrite() ? "writes " : "reads ") + ofValue(operation.value);
        } else if (site.kind() == Site.Kind.MONITOR) {
            return !operation.isComplete || operation.phase == Operation.Phase.BEGINNING ? "waits for the monitor"
                : "enters the monitor";
        }
        int hidden = site.kind() != Site.Kind.HANDLE ? 0 : site.owner().equals("sun/misc/Unsafe") ? 2 : 1;
        String call = site.name() + Arrays.stream(operation.arguments).skip(hidden).map(Words::ofValue)
            .collect(Collectors.joining(", ", "(", ")"));
        String result = site.result().equals("V") ? "" : " " + ofValue(operation.value);
        if (!operation.isComplete) {
            return "calls " + call + ", which throws or does not return";
        }
        return switch (operation.phase) {
            case WHOLE -> "calls " + call + (result.isEmpty() ? "" : ", which returns" + result);
            case BEGINNING -> "calls " + call + ", which later returns" + result;
            case RETURN -> "returns from " + call + (result.isEmpty() ? "" : " with" + result);
        };
    }

    /** The nearest line that the thread has logged at the same time, in a file of the operation's innermost frames. */
    private static String logOf(Operation operation, Timeline run) {
        return run.recorder.lines.stream()
            .filter(it -> it.strand() == operation.strand && it.atMs() == operation.atMs
                && Math.abs(it.index() - operation.index) <= LOG_DISTANCE && operation.frames().stream().limit(3)
                    .anyMatch(frame -> Objects.equals(frame.getFileName(), it.file())))
            .min(Comparator.comparingInt(it -> Math.abs(it.index() - operation.index - 1)))
            .map(Recorder.Line::text).orElse(null);
    }

    private static String withArticle(String type) {
        return ("AEIOUaeiou".indexOf(type.charAt(0)) < 0 ? "a " : "an ") + type;
    }

    private static String cut(String text, int letters) {
        return text.length() <= letters ? text : text.substring(0, letters) + "…";
    }
}
