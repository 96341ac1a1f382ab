package kraftbed.application;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;

/** Calls the program {@code kraftbed}, and passes its progress on to standard error. */
final class Program {
    /** The exit codes for a violation of safety, and of liveness. */
    private static final Set<Integer> VIOLATED = Set.of(1, 5);
    /** For {@code kraftbed sweeps}, this character separates arguments, and begins the line with an exit code. */
    private static final String NUL = "\0";
    private static final int END_SECONDS = 10;
    /** The processes of {@code kraftbed sweeps} that wait for a test. Only parallel tests need more than one. */
    private static final Queue<Program> IDLE = new ConcurrentLinkedQueue<>();

    private final Path output = Files.createTempFile("kraftbed", ".txt");
    private final Process process;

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

    private Program(List<String> arguments) throws IOException {
        output.toFile().deleteOnExit();
        ProcessBuilder command = new ProcessBuilder(System.getenv().getOrDefault("KRAFTBED", "kraftbed"));
        command.command().addAll(arguments);
        // The user's own options become part of the command in the scenario, which kraftbed would refuse.
        if (System.getProperty("kraftbed.jvm") != null) {
            command.environment().putIfAbsent("KRAFTBED_RUN_COMMANDS", "yes");
        }
        // Maven uses the real streams of this JVM, so the child must not inherit them.
        process = start(command.redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile())));
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            process.destroy();
            process.onExit().completeOnTimeout(process, END_SECONDS, TimeUnit.SECONDS).join().destroyForcibly();
        }));
    }

    static Result call(List<String> arguments) throws IOException, InterruptedException {
        return new Program(arguments).awaitResult();
    }

    /** Like the command {@code sweep}, but with the warm JVMs of an earlier test. */
    static Result sweep(List<String> arguments) throws IOException, InterruptedException {
        Program idle = IDLE.poll();
        Program program = idle != null && idle.process.isAlive() ? idle : new Program(List.of("sweeps"));
        program.process.outputWriter(StandardCharsets.UTF_8).append(String.join(NUL, arguments) + "\n").flush();
        Result result = program.awaitResult();
        IDLE.add(program);
        return result;
    }

    private Result awaitResult() throws IOException, InterruptedException {
        StringJoiner errors = new StringJoiner("\n");
        String line;
        while ((line = process.errorReader(StandardCharsets.UTF_8).readLine()) != null && !line.startsWith(NUL)) {
            System.err.println(line);
            errors.add(line);
        }
        int code = line == null ? process.waitFor() : Integer.parseInt(line.substring(NUL.length()));
        Result result = new Result(code, Files.readString(output), errors.toString());
        Files.writeString(output, "");
        return result;
    }

    private static Process start(ProcessBuilder command) {
        try {
            return command.start();
        } catch (IOException e) {
            throw new IllegalStateException(e.getMessage() + "; install kraftbed, or set KRAFTBED to its path");
        }
    }
}
