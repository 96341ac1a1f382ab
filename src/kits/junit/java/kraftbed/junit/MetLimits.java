package kraftbed.junit;

import java.io.File;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftbed.jvm.threads.Limit;
import kraftbed.jvm.threads.LoneProcess;

/**
 * The limits of the simulator that may have caused a run's failure, each with its first line in the user's code.
 *
 * <p>Such a limit leaves a failing test undecided. So a limit that ordinary code meets without harm, such as a
 * library's look into {@code /proc}, counts only if it is close to the failure.
 */
final class MetLimits {
    /** The limits that show only in the exception of the JDK or of a library, by their names. */
    private static final Map<String, String> SYMPTOMS = new TreeMap<>(Map.of(
        "IPv6", "UnsupportedAddressTypeException|Protocol family unavailable|IPv6 not available",
        "SecureDirectoryStream", "SecureDirectoryStream|InsecureRecursiveDeleteException",
        "class initializers", "initialize\\$kit(?!\\()",
        "no display", "java\\.awt\\.HeadlessException",
        nameOf(Limit.IDENTITY_HASHES), "(not equal|be different|not to be equal)[^@]*@1\\b",
        nameOf(Limit.REMOVED_APIS), "NoSuch(Method|Field)Error: [^(\\n]*\\b(java|sun|jdk)\\.[\\w.$]+[(']"
            + "|InaccessibleObjectException|module (java|jdk)\\.\\S+ does not (export|open)|major version 69"
            + "|Java 25 \\(69\\)|Unknown Java version|AppClassLoader cannot be cast|NoSuchFieldException: modifiers"));

    private final List<Throwable> causes;
    private final String text;
    private final Map<String, String> places = new LinkedHashMap<>();

    private MetLimits(Throwable failure) {
        causes = Failure.causesOf(failure);
        text = causes.stream().map(Throwable::toString).collect(Collectors.joining("\n"));
    }

    /** Call it after the run. The failure may be null. */
    static List<Map<String, String>> of(LoneProcess process, Throwable failure) {
        // The methods of an exception are the user's code, which must not reach the real machine.
        MetLimits met = Objects.requireNonNullElse(process.inspect(() -> new MetLimits(failure)), new MetLimits(null));
        for (Limit limit : Limit.values()) {
            process.meetings().of(limit).forEach((subject, stack) -> {
                if (met.counts(limit, subject, stack)) {
                    met.places.putIfAbsent(nameOf(limit), placeOf(List.of(stack)));
                }
            });
        }
        SYMPTOMS.forEach((name, symptom) -> {
            if (failure != null && Pattern.compile(symptom).matcher(met.text).find()) {
                met.places.putIfAbsent(name, placeOf(met.causes.reversed()));
            }
        });
        return met.places.entrySet().stream().map(it -> Map.of("name", it.getKey(), "place", it.getValue())).toList();
    }

    private static String nameOf(Limit limit) {
        return switch (limit) {
            case COMPUTING_TIME -> "computing takes no time";
            case COUNTERS -> "counters of the JVM";
            case FILE_PERMISSIONS -> "file permissions";
            case GARBAGE_COLLECTION -> "garbage collection";
            case IDENTITY_HASHES -> "identity hashes";
            case LOG_LEVELS -> "log levels";
            case LOOPBACK -> "loopback takes a millisecond";
            case MODULES -> "named modules";
            case NATIVE_LIBRARIES -> "native libraries";
            case OUTSIDE_FILES -> "files outside the project";
            case REAL_NETWORK -> "real network";
            case REMOVED_APIS -> "JDK 25";
        };
    }

    private boolean counts(Limit limit, String subject, Throwable stack) {
        return switch (limit) {
            case COUNTERS, FILE_PERMISSIONS, GARBAGE_COLLECTION, IDENTITY_HASHES, REMOVED_APIS -> true;
            case COMPUTING_TIME -> isInFailedTest(stack)
                && causes.stream().anyMatch(it -> it instanceof AssertionError || it instanceof ArithmeticException);
            case LOG_LEVELS, LOOPBACK -> isInFailedTest(stack);
            case MODULES -> Boolean.getBoolean("kraftbed.modules");
            case NATIVE_LIBRARIES -> isCalledByProject(stack);
            case OUTSIDE_FILES -> exists(subject) && (isCalledByProject(stack) || text.contains(subject));
            case REAL_NETWORK -> !subject.endsWith(".invalid");
        };
    }

    private boolean isInFailedTest(Throwable stack) {
        return Frames.written(causes.isEmpty() ? new StackTraceElement[0] : causes.getFirst().getStackTrace())
            .filter(Frames::isOfProject).reduce((_, outer) -> outer).filter(test ->
                Frames.written(stack.getStackTrace()).limit(1).anyMatch(it -> Frames.isSameMethod(it, test)))
            .isPresent();
    }

    /** Libraries probe the machine, and go on with a default. */
    private static boolean isCalledByProject(Throwable stack) {
        return Stream.of(stack.getStackTrace()).filter(it -> it.getModuleName() == null).limit(1)
            .anyMatch(Frames::isOfProject);
    }

    /** The home folder of a run is {@code /}, unless the build sets another. */
    private static boolean exists(String path) {
        return new File(path).exists() || new File(System.getenv("HOME"), path).exists();
    }

    private static String placeOf(List<Throwable> stacks) {
        List<StackTraceElement> frames = stacks.stream().flatMap(it -> Frames.written(it.getStackTrace())).toList();
        return Stream.concat(frames.stream().filter(Frames::isOfProject), frames.stream()).findFirst()
            .map(it -> it.getClassName().replaceFirst(".*\\.", "") + "." + Frames.brief(it)).orElse("the JDK's code");
    }
}
