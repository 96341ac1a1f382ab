package kraftbed;

import kraftbed.misfit.Misfit;
import kraftbed.protocol.Message;
import kraftbed.protocol.MessageReader;

import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Runs nodes of Apache Kafka's Raft core for kraftbed's simulator: each line of standard input is an array of messages, each line of
 * standard output the array of their answers. src/adapters/PROTOCOL.md describes the protocol.
 */
public final class Main {
    private final Outputs outputs = new Outputs(new FileOutputStream(FileDescriptor.out));
    /** By world and node. */
    private final Map<Integer, Map<Integer, Node>> worlds = new HashMap<>();

    public static void main(String[] arguments) throws IOException {
        Chance.fixOrderOfSets();
        // The hosts in Kafka's settings are simulated, so no build of Kafka may ask a name server for them.
        System.setProperty("jdk.net.hosts.file", "/dev/null");
        Main main = new Main();
        MessageReader reader = new MessageReader(new FileInputStream(FileDescriptor.in));
        for (List<Message> line; (line = reader.nextLine()) != null;) {
            main.outputs.beginLine();
            for (Message message : line)
                main.answer(message);
            main.outputs.endLine();
        }
    }

    private void answer(Message message) throws IOException {
        String type = message.text("type");
        int world = (int) message.number("world");
        Map<Integer, Node> nodes = worlds.computeIfAbsent(world, it -> new HashMap<>());
        int id = (int) message.number("node");
        switch (type) {
            case "hello" -> greet();
            case "start" -> step(message, nodes);
            case "opened", "frame", "closed", "tick", "append", "read", "snapshot", "resign", "shutdown", "end_no_ops" -> {
                if (nodes.containsKey(id))
                    step(message, nodes);
                else
                    outputs.tell("error", "code", 10, "text", "a " + type + " for node " + id + ", which has not started");
            }
            case "kill" -> {
                nodes.remove(id);
                outputs.tellNothing();
            }
            case "end" -> {
                worlds.remove(world);
                outputs.tellNothing();
            }
            default -> outputs.tell("error", "code", 10, "text", "this core knows no message of type '" + type + "'");
        }
    }

    private void greet() {
        try {
            outputs.tell("hello_ok", "protocol", 1, "name", "kafka", "version", Versions.version(),
                "runtime", Build.runtime(), "libraries", Build.libraries(), "features", features(),
                "wire", "kafka", "files", "kafka", "disk", "blocking", "operations", List.of("append", "read"),
                "reads", "committed", "records", "new", "view", View.FACTS, "faults", FAULTS, "cures", Cure.declaration(),
                "deployed", Settings.DEPLOYED);
        } catch (Misfit | LinkageError fault) {
            Misfit.recognise(fault);
            Misfit misfit = Misfit.take();
            outputs.tell("error", "code", 10, "text", misfit == null ? fault.toString() : misfit.getMessage());
        }
    }

    private static List<String> features() {
        List<String> features = new ArrayList<>(List.of("log", "recovery", "listener", "elections", "snapshots", "voters"));
        features.addAll(List.of("addresses", "cures", "unsynced_files", "deployed", "no_ops"));
        if (Versions.HAS_UPGRADE)
            features.add("kraft_upgrade");
        if (Versions.HAS_AUTO_JOIN)
            features.add("auto_join");
        return features;
    }

    private void step(Message message, Map<Integer, Node> nodes) throws IOException {
        int id = (int) message.number("node");
        outputs.beginStep();
        long next = Node.NEVER;
        String crash;
        try {
            if (message.text("type").equals("start"))
                nodes.put(id, new Node(new Start(message), outputs));
            next = nodes.get(id).step(message);
            crash = Contract.take();
        } catch (Throwable fault) {
            Misfit.recognise(fault);
            // An uncaught exception ends a Kafka controller too.
            fault.printStackTrace();
            Contract.take();
            crash = fault + place(fault);
        }
        if (crash != null) {
            next = Node.NEVER;
            nodes.remove(id);
            outputs.setView(Outputs.NO_VIEW);
            outputs.tell("crashed", "text", crash);
        }
        outputs.endStep(next, crash == null && nodes.get(id).isStalled(), Misfit.take());
        LogLines.enter(outputs, LogLines.OFF);
    }

    /**
     * Where it was thrown, without the JDK's own frames, whose lines differ between JDKs. The exceptions of the package common.errors have
     * no stack trace.
     */
    private static String place(Throwable fault) {
        for (StackTraceElement frame : fault.getStackTrace()) {
            if (frame.getModuleName() == null)
                return " at " + frame;
        }
        return "";
    }

    private static final List<String> FAULTS = List.of("cut", "cut_one_way", "isolate", "reset", "stall", "jitter", "pause", "drift",
        "kill", "power", "torn", "lost_sectors", "lost_entries", "slow_sync", "failed_sync", "kill_in_recovery", "shutdown", "resign");
}
