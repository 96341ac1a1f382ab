package example;

import static org.junit.jupiter.api.Assertions.fail;

import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Sweeps the failures in the folder {@code kept}, and then new seeds. The build has made the core before.
 *
 * <p>KRAFTBED_SEED sets the first seed, and KRAFTBED_SEEDS the number of new runs.
 */
class SweepTest {
    private final String seed = variable("KRAFTBED_SEED", Long.toString(System.currentTimeMillis()));

    @Test
    void keptFailuresAndNewSeedsPass() throws IOException, InterruptedException {
        String[] kept = new File("kept").list((folder, name) -> !name.startsWith("."));
        if (kept != null && kept.length > 0) {
            sweep("kept", "--complete");
        }
        sweep("--seeds", variable("KRAFTBED_SEEDS", "100"));
    }

    private void sweep(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
            variable("KRAFTBED", "kraftbed"), "sweep", "--core", "target/kraftbed/core", "--seed-base", seed));
        command.addAll(List.of(arguments));
        Process kraftbed = start(command);
        // Maven uses the real standard output of this JVM, so the child must not inherit it.
        kraftbed.inputReader().lines().forEach(System.out::println);
        int code = kraftbed.waitFor();
        if (code != 0) {
            fail("kraftbed sweep: exit code " + code + "\nIn this project's folder, the command after `replay:` "
                + "repeats a run, and this test with KRAFTBED_SEED=" + seed + " repeats the sweep.");
        }
    }

    private static Process start(List<String> command) {
        try {
            return new ProcessBuilder(command).redirectErrorStream(true).start();
        } catch (IOException e) {
            return fail(e.getMessage() + "\nInstall kraftbed with `cargo install --locked --path .` in its "
                + "repository, or set KRAFTBED to the program's path.");
        }
    }

    private static String variable(String name, String otherwise) {
        String value = System.getenv(name);
        return value == null || value.isEmpty() ? otherwise : value;
    }
}
