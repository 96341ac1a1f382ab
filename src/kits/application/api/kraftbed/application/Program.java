package kraftbed.application;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Calls the program {@code kraftbed}, and passes its progress on to standard error. */
final class Program {
    /** The exit codes for a violation of safety, and of liveness. */
    private static final Set<Integer> VIOLATED = Set.of(1, 5);

    record Result(int code, String output, String errors) {
        boolean hasFailedRun() {
            return VIOLATED.contains(code);
        }

        /** Empty if the command has ended before it had a result. */
        Optional<Json> json() {
            return output.isBlank() ? Optional.empty() : Optional.of(Json.parse(output));
        }

        /** An undecided run is an error in JUnit's words, and no failure. */
        void requireSuccess(String told) {
            if (code != 0) {
                throw new IllegalStateException("kraftbed has ended with code " + code + ":\n" + told + errors);
            }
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
            String errors = process.errorReader(StandardCharsets.UTF_8).lines().peek(System.err::println)
                .collect(Collectors.joining("\n"));
            return new Result(process.waitFor(), Files.readString(output), errors);
        } finally {
            Files.delete(output);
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
