package kraftbed.junit;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import kraftbed.jvm.threads.LoneProcess;
import kraftbed.jvm.threads.Sim;

/** The output and the log lines of one run, with their virtual times and threads. Keeping them changes no run. */
final class Log {
    private static final int LETTERS_MAX = 16 << 20;

    private final LoneProcess process;
    /** Null if the run keeps no lines. */
    private final Level lowest;
    /** If there is one, it gets the lines of SLF4J in place of this log. */
    private final Recorder recorder;
    private final ArrayDeque<String> lines = new ArrayDeque<>();
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private long letters;
    private int dropped;

    enum Level { DEBUG, INFO, WARN, ERROR }

    Log(LoneProcess process, String level, Recorder recorder) {
        this.process = process;
        this.recorder = recorder;
        lowest = level == null ? null : Level.valueOf(level.toUpperCase(Locale.ROOT));
    }

    void add(Level level, Supplier<String> text) {
        if (recorder != null) {
            recorder.onLog(text);
        } else if (lowest != null && level.compareTo(lowest) >= 0
            && Sim.inspect(Sim.process(), text) instanceof String line) {
            add(level + " " + line);
        }
    }

    void add(String text) {
        if (lowest == null) {
            return;
        }
        lines.add(process.now() + " ms [" + Thread.currentThread().getName() + "] " + text);
        for (letters += lines.getLast().length(); letters > LETTERS_MAX; dropped++) {
            letters -= lines.poll().length();
        }
    }

    void print(byte[] bytes, int from, int length) {
        for (int i = from; lowest != null && i < from + length; i++) {
            if (bytes[i] == '\n') {
                add(printed.toString(StandardCharsets.UTF_8));
                printed.reset();
            } else {
                printed.write(bytes[i]);
            }
        }
    }

    List<String> lines() {
        if (printed.size() > 0) {
            add(printed.toString(StandardCharsets.UTF_8));
        }
        if (dropped > 0) {
            lines.addFirst(dropped + " lines are left out; the limit is " + (LETTERS_MAX >> 20) + " MiB");
        }
        return List.copyOf(lines);
    }
}
