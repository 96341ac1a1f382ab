package kraftbed.application;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Calls the program {@code kraftbed}, and passes its progress on to standard error. */
final class Program {
    /** The exit codes for a violation of safety, and of liveness. */
    private static final Set<Integer> VIOLATED = Set.of(1, 5);
    /** The command of the instances, and the early notice of a failure, which the test's own message replaces. */
    private static final Pattern LEFT_OUT = Pattern.compile("; starting it$|^(kraftbed: \\S+ seed |    |replay: )");

    record Result(int code, String output, String errors) {
        boolean hasFailedRun() {
            return VIOLATED.contains(code);
        }

        /** The names after the word {@code KNOWN}. */
        List<String> knownFindings() {
            return Pattern.compile("(?m)^KNOWN (\\w+)").matcher(output).results().map(it -> it.group(1)).toList();
        }

        /** The output of {@code shrink} or {@code keep}, without the scenario that both print first. */
        String afterScenario() {
            return output.replaceFirst("(?ms)\\A\\{.*?^}\n", "");
        }

        /** An undecided run is an error in JUnit's words, and no failure. */
        Result orThrow() {
            if (code != 0) {
                throw new IllegalStateException("kraftbed has ended with code " + code + ":\n" + output + errors);
            }
            return this;
        }
    }

    private Program() { }

    static Result call(List<String> arguments) throws IOException, InterruptedException {
        Path output = Files.createTempFile("kraftbed", ".txt");
        ProcessBuilder command = new ProcessBuilder(System.getenv().getOrDefault("KRAFTBED", "kraftbed"));
        command.command().addAll(arguments);
        try {
            Process process = start(command.redirectOutput(output.toFile()));
            Runtime.getRuntime().addShutdownHook(new Thread(process::destroy));
            // Maven uses the real streams of this JVM, so the child must not inherit them.
            String errors = process.errorReader(StandardCharsets.UTF_8).lines().peek(Program::passOn)
                .collect(Collectors.joining("\n"));
            return new Result(process.waitFor(), Files.readString(output), errors);
        } finally {
            Files.delete(output);
        }
    }

    private static void passOn(String line) {
        if (!LEFT_OUT.matcher(line).find()) {
            System.err.println(line);
        }
    }

    private static Process start(ProcessBuilder command) {
        try {
            return command.start();
        } catch (IOException e) {
            throw new IllegalStateException(e.getMessage() + "; install kraftbed, or set KRAFTBED to its path");
        }
    }
}
