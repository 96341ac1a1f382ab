package kraftbed.host;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import kraftbed.jvm.files.Disk;
import kraftbed.jvm.json.Answer;
import kraftbed.jvm.network.Network;
import kraftbed.jvm.threads.MissingLibrary;
import kraftbed.jvm.threads.NodeProcess;
import kraftbed.jvm.threads.Overruns;
import kraftbed.jvm.threads.Sim;
import kraftbed.jvm.threads.Stacks;
import kraftbed.jvm.threads.ThreadSteps;
import kraftbed.kit.Core;
import kraftbed.kit.Deadline;
import kraftbed.kit.Faults;
import kraftbed.kit.Node;
import kraftbed.protocol.Message;

/** One start of a server or a client: passes the simulator's messages to its process, and writes the answers. */
abstract class Machine implements Node, NodeProcess.Owner {
    /** The protocol's codes for an operation that has not happened, and for one that may have. */
    static final int REFUSED = 11;
    static final int UNKNOWN = 13;

    final Core.Description core;
    final NodeProcess process;
    final Disk disk;
    private final Conversation.World world;
    private final Network network;
    private final Answer answer;
    private final int id;
    private final List<Integer> voters;
    private final List<Integer> observers;
    private final Map<String, List<Integer>> roles = new TreeMap<>();
    private final Message settings;
    private final boolean isRecorded;
    /** Null unless the run is compared with another. */
    private final ThreadSteps steps;
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final Map<Counted, Integer> counts = new LinkedHashMap<>();
    private final List<Map<String, String>> findings = new ArrayList<>();
    private final Set<String> reported = new HashSet<>();
    private final Map<String, Set<String>> used = new HashMap<>();
    /** Log lines for the end of the step. */
    private final List<String> warnings = new ArrayList<>();
    private Supplier<String> reasonOfExit;
    private boolean isInFramesOfKit;

    private record Counted(String output, String assertion) { }

    Machine(Core.Description core, Conversation.World world, Message start, Answer answer) {
        this.core = core;
        this.world = world;
        this.answer = answer;
        id = (int) start.number("node");
        voters = start.nodes("voters");
        observers = start.nodes("observers");
        if (start.fields().get("roles") instanceof Message named) {
            named.fields().keySet().forEach(role -> roles.put(role, named.nodes(role)));
        }
        settings = (Message) start.fields().get("settings");
        isRecorded = settings.isOn("log");
        process = new NodeProcess(id, start.number("seed"), answer, this);
        disk = Disk.of(process);
        network = Network.of(process);
        network.tapWith(this::tap);
        steps = settings.isOn("thread_steps") ? process.recordSteps() : null;
        if (isRecorded) {
            process.recordOverruns();
        }
    }

    /** Null outside the nodes' threads, and in the neutral process. */
    static Machine current() {
        return Sim.isOn() && Sim.process().owner() instanceof Machine machine ? machine : null;
    }

    final long worldNumber() {
        return world.number();
    }

    /** Starts the first thread, if there is one. */
    abstract void start();

    /** Handles a message that only this kind of machine gets. */
    abstract void handle(Message message);

    /** All threads wait. */
    void afterStep() { }

    /** The process has called {@code System.exit}. */
    void endAfterExit(String text) {
        process.crash(text);
    }

    final void step(Message message) {
        answer.name("outputs").open('[');
        process.begin(message.number("now"), message.number("wall_offset"));
        dispatch(message);
        long next = process.finish();
        if (!process.hasEnded()) {
            counts.forEach((it, count) ->
                answer.begin(it.output).text("name", it.assertion).number("count", count).end());
            afterStep();
            List.copyOf(warnings).forEach(warning -> log("WARN", () -> warning));
        }
        counts.clear();
        warnings.clear();
        answer.close(']');
        if (next >= 0) {
            answer.number("next", next);
        }
        if (steps != null) {
            steps.report(answer);
        }
        if (!findings.isEmpty()) {
            answer.name("cured").value(findings);
            findings.clear();
        }
        sendDumps();
    }

    /** The run ends at this time. */
    final void dumpThreads(long now) {
        if (isRecorded) {
            process.overruns().onEnd(now);
            sendDumps();
        }
    }

    private void sendDumps() {
        if (isRecorded && process.overruns().takeDumps() instanceof List<?> dumps && !dumps.isEmpty()) {
            answer.name("thread_dumps").value(dumps);
        }
    }

    /** Starts the thread of a work without a time limit. A run without progress shows whether that work has ended. */
    final void spawn(String name, String work, Runnable code) {
        Thread thread = process.spawn(name, code);
        if (isRecorded) {
            process.overruns().expectEnd(work, thread);
        }
    }

    private void dispatch(Message message) {
        long connection = message.number("connection");
        switch (message.text("type")) {
            case "tick" -> { }
            case "frame" -> network.onReceived(connection, message.bytes("bytes"));
            case "opened" -> {
                if (connection < 0) {
                    network.onConnected(connection, message.isOn("flow_control"));
                } else {
                    network.onAccepted(connection, (int) message.number("src"), (int) message.number("port"),
                        message.isOn("flow_control"));
                }
            }
            case "window" -> network.onWindow(connection, message.number("end"));
            case "closed" -> network.onClosed(connection, message.isOn("reset"));
            case "synced" -> disk.onSynced(message.number("id"), false);
            case "sync_failed" -> disk.onSynced(message.number("id"), true);
            case "disk_full" -> disk.fill((int) message.number("one_in"));
            case "fail_write" -> disk.failNextWrite(true);
            case "disk_ok" -> {
                disk.fill(0);
                disk.failNextWrite(false);
            }
            case "stall_tasks", "resume_tasks" ->
                process.scheduler().stallThreads((int) message.number("one_in"), (int) message.number("max_ms"));
            case "start", "start_client" -> {
                disk.mount(message.messages("tree").stream().map(Machine::found).toList());
                disk.fill((int) message.number("disk_full"));
                start();
            }
            default -> handle(message);
        }
    }

    private static Disk.Found found(Message entry) {
        Map<Long, byte[]> parts = new HashMap<>();
        entry.messages("parts").forEach(part -> parts.put(part.number("at"), part.bytes("bytes")));
        return new Disk.Found(
            entry.text("path"), entry.isOn("directory"), entry.text("link"), entry.number("length"), parts);
    }

    final void discard() {
        process.discard();
    }

    final void count(String output, String assertion) {
        counts.merge(new Counted(output, assertion), 1, Integer::sum);
    }

    final void use(String list, String item) {
        if (used.computeIfAbsent(list, _ -> new HashSet<>()).add(item)) {
            process.output("used").text("list", list).text("name", item).end();
        }
    }

    @Override
    public final boolean sharesMemoryWith(NodeProcess.Owner other) {
        return this instanceof ClientMachine && other instanceof ClientMachine && ((Machine) other).world == world;
    }

    @Override
    public final void print(byte[] bytes, int from, int length) {
        for (int i = from; isRecorded && i < from + length; i++) {
            if (bytes[i] == '\n') {
                printLine(printed.toString(StandardCharsets.UTF_8));
                printed.reset();
            } else {
                printed.write(bytes[i]);
            }
        }
    }

    /** Leaves out the kit's frames, which follow those of a thread in each stack trace. */
    private void printLine(String line) {
        isInFramesOfKit = Stacks.beginsFramesOfKit(line) || isInFramesOfKit && line.startsWith("\tat ");
        if (!isInFramesOfKit) {
            answer.begin("log").text("text", withoutColours(line)).end();
        }
    }

    /** A story finds log lines by their words and levels. */
    private static String withoutColours(String line) {
        return line.indexOf('\033') < 0 ? line : Sim.quietly(() -> line.replaceAll("\\e\\[[\\d;]*m", ""));
    }

    final void answerError(long request, int code, String text) {
        process.output("error").number("in_reply_to", request).number("code", code).text("text", stable(text)).end();
    }

    /** The innermost cause first, which names the trouble. A limit of the kit leaves the run undecided instead. */
    static String describe(Throwable thrown) {
        MissingLibrary.checkFailure(thrown);
        Throwable cause = thrown;
        for (int depth = 0; cause.getCause() != null && depth < 16; depth++) {
            cause = cause.getCause();
        }
        return cause + Stacks.inLines(cause.getStackTrace()) + (cause == thrown ? "" : "\nwhich caused " + thrown);
    }

    /** Without the addresses in the names of lambdas, which differ between JVMs. */
    static String stable(String text) {
        return text.contains("/0x") ? text.replaceAll("/0x\\p{XDigit}+", "") : text;
    }

    @Override
    public final void onExit(int code, StackTraceElement[] stack) {
        String reason = reasonOfExit == null ? null : inspect("the reason of an exit", reasonOfExit);
        String exit = "the process exits with code " + code;
        endAfterExit(stable(reason == null ? exit + Stacks.inLines(stack) : reason + "\n" + exit));
    }

    /** Null if the connection's bytes need no description. */
    private Network.Tap tap(boolean isOpener) {
        return !isRecorded || core.describers() == null ? null
            : new DescriberTap(this, answer, () -> core.describers().apply(isOpener));
    }

    /** Runs code that only a recorded run calls, and whose exception must not reach the run. Null after one. */
    final <T> T observe(String result, Supplier<T> code) {
        try {
            return code.get();
        } catch (Throwable e) {
            warnings.add(result + " cannot be made: " + Sim.inspect(process, e::toString));
            return null;
        }
    }

    @Override
    public final int id() {
        return id;
    }

    @Override
    public final List<Integer> voters() {
        return voters;
    }

    @Override
    public final List<Integer> observers() {
        return observers;
    }

    @Override
    public final Map<String, List<Integer>> roles() {
        return Collections.unmodifiableMap(roles);
    }

    @Override
    public final long number(String setting) {
        return settings.number(setting);
    }

    @Override
    public final boolean isOn(String setting) {
        return settings.isOn(setting);
    }

    @Override
    public final long trueTimeMs() {
        return world.faults().nowMs();
    }

    @Override
    public final boolean hasFault(Faults.Kind kind, int machine, long sinceMs) {
        return world.faults().hasTouched(kind, machine, sinceMs);
    }

    @Override
    public final <T> T shared(Class<T> type, Supplier<T> create) {
        if (!world.shared().containsKey(type)) {
            T created = create.get();
            world.shared().putIfAbsent(type, created);
        }
        return type.cast(world.shared().get(type));
    }

    @Override
    public final void log(String level, Supplier<String> text) {
        if (isRecorded && inspect("a log line", text) instanceof String line) {
            answer.begin("log").text("level", level).text("text", line).end();
        }
    }

    @Override
    public final void trace(Supplier<List<Map<String, Object>>> outputs) {
        if (isRecorded && inspect("an output for the trace", outputs) instanceof List<?> made) {
            made.forEach(answer::value);
        }
    }

    private <T> T inspect(String result, Supplier<T> code) {
        return observe(result, () -> Sim.inspect(process, code));
    }

    @Override
    public final Deadline deadline(String call, Duration time, Predicate<Thread> isWaiter) {
        if (!isRecorded) {
            return Deadline.NONE;
        }
        Overruns.Call watched = process.overruns().begin(call, TimeUnit.MILLISECONDS.convert(time), isWaiter);
        return new Deadline() {
            @Override
            public void end() {
                watched.end();
            }

            @Override
            public void blame() {
                watched.blame();
            }
        };
    }

    @Override
    public final void output(String type, Map<String, ?> fields) {
        process.output(type).fields(fields).end();
    }

    @Override
    public final void explainExit(Supplier<String> reason) {
        reasonOfExit = reason;
    }

    @Override
    public final void crash(String reason) {
        process.crash(stable(reason));
    }

    @Override
    public final void restart(String reason) {
        process.end(() -> process.output("start_failed").text("text", stable(reason)));
    }

    @Override
    public final void reportFinding(String workaround, String finding, String text) {
        // A server may meet the cause in a loop.
        if (reported.add(finding)) {
            findings.add(Map.of("cure", workaround, "finding", finding, "text", text));
        }
    }
}
