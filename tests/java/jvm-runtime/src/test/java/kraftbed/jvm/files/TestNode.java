package kraftbed.jvm.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kraftbed.jvm.Boot;
import kraftbed.jvm.json.Answer;
import kraftbed.jvm.threads.NodeProcess;
import org.junit.jupiter.api.function.Executable;

/** A real process with its disk. The test takes the simulator's part: it begins each step, and reads the outputs. */
final class TestNode implements NodeProcess.Owner {
    private static final Pattern OUTPUT = Pattern.compile("\\{\"type\":\"(\\w+)\"([^}]*)}");
    private static final Pattern FIELD = Pattern.compile(",\"(\\w+)\":\"?([^\",]*)");

    private final Answer answer = new Answer();
    final NodeProcess process = new NodeProcess(0, 1, answer, this);
    final Disk disk = Disk.of(process);
    private final List<CompletableFuture<Void>> threads = new ArrayList<>();

    static {
        Boot.run();
    }

    /** Starts with these files. */
    TestNode(Disk.Found... tree) {
        step(() -> disk.mount(List.of(tree)));
    }

    /** Passes a message of the simulator on, a millisecond after the last, and runs the threads until all wait. */
    void step(Runnable message) {
        process.begin(process.now() + 1, 0);
        try {
            message.run();
        } finally {
            process.finish();
        }
        threads.stream().filter(CompletableFuture::isDone).forEach(CompletableFuture::join);
    }

    /** Runs the code in a new thread until it waits. The outputs begin anew. */
    CompletableFuture<Void> start(Executable code) {
        CompletableFuture<Void> end = new CompletableFuture<>();
        threads.add(end);
        answer.clear();
        step(() -> process.spawn("test", () -> {
            try {
                code.execute();
                end.complete(null);
            } catch (Throwable e) {
                end.completeExceptionally(e);
            }
        }));
        return end;
    }

    /** The same for code that must not wait. */
    void run(Executable code) {
        assertTrue(start(code).isDone(), "the thread waits");
    }

    /** Takes the outputs. Each is its type and its fields, with bytes as text: {@code write file=a at=0 bytes=xy}. */
    void assertOutputs(String... expected) {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        try {
            answer.send(line);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        assertEquals(List.of(expected), OUTPUT.matcher(line.toString(UTF_8)).results()
            .map(output -> output.group(1) + inWords(output.group(2))).toList());
    }

    @Override
    public void onExit(int code, StackTraceElement[] stack) {
        throw new AssertionError("a file call exits");
    }

    @Override
    public void print(byte[] bytes, int from, int length) {
        throw new AssertionError("a file call prints");
    }

    @Override
    public boolean sharesMemoryWith(NodeProcess.Owner other) {
        return false;
    }

    private static String inWords(String fields) {
        return FIELD.matcher(fields).results().map(field -> " " + field.group(1) + "="
            + (field.group(1).equals("bytes") ? new String(Base64.getDecoder().decode(field.group(2)), UTF_8)
                : field.group(2))).collect(Collectors.joining());
    }
}
