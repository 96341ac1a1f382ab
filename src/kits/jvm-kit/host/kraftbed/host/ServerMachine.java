package kraftbed.host;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import kraftbed.jvm.json.Answer;
import kraftbed.jvm.threads.MissingLibrary;
import kraftbed.jvm.threads.Sim;
import kraftbed.kit.Core;
import kraftbed.kit.Server;
import kraftbed.kit.Store;
import kraftbed.protocol.Message;

/** The machine of a server: its start and shutdown, its leadership, and the calls to a {@link Store}. */
final class ServerMachine extends Machine {
    /** In election timeouts, for one node of a run. The others pause for at most one, and so go on without it. */
    private static final int LONG_PAUSE = 10;

    private Server server;
    private boolean isStopping;
    private boolean havePausesEnded;
    private boolean leads;
    private Set<String> partitions = Set.of();

    ServerMachine(Core.Description core, Conversation.World world, Message start, Answer answer) {
        super(core, world, start, answer);
    }

    @Override
    void start() {
        spawn("main", "the start", () -> {
            try {
                server = core.starter().start(this);
            } catch (Exception e) {
                restart(describe(e));
            } catch (Error e) {
                crash(describe(e));
            }
            process.output("ready").end();
            long picks = number("rare_pauses");
            if (picks != 0 && !havePausesEnded) {
                int ofRoles = roles().values().stream().mapToInt(List::size).sum();
                boolean isLong = picks % (voters().size() + observers().size() + ofRoles) == id();
                int longest = (int) electionTimeout().toMillis() * (isLong ? LONG_PAUSE : 1);
                process.scheduler().pauses().begin(picks, longest);
            }
        });
    }

    @Override
    void handle(Message message) {
        switch (message.text("type")) {
            case "end_pauses" -> {
                havePausesEnded = true;
                process.scheduler().pauses().end();
            }
            case "shutdown" -> {
                if (!isStopping) {
                    isStopping = true;
                    spawn("shutdown", "the shutdown", this::shutDown);
                }
            }
            default -> {
                Thread thread = process.spawn("call", () -> call(message));
                deadline("the call " + message.text("type"), requestTimeout(), it -> it == thread);
            }
        }
    }

    /** A signal before the server is ready ends the process at once. */
    private void shutDown() {
        try {
            if (server != null) {
                server.shutdown();
            }
        } catch (Exception | Error e) {
            crash(describe(e));
        }
        process.end(() -> process.output("stopped"));
    }

    private void call(Message request) {
        Store store = (Store) server;
        String key = request.text("key");
        String type = request.text("type");
        byte[] found = null;
        try {
            switch (type) {
                case "put" -> store.put(key, request.bytes("value"));
                case "delete" -> store.delete(key);
                case "set_up" -> store.setUp();
                case "get" -> found = store.get(key);
                case "get_local" -> found = store.getLocal(key);
                default -> found = store.compareAndSet(key, request.bytes("from"), request.bytes("value"));
            }
            process.output(type.equals("get_local") ? "get_ok" : type + "_ok")
                .number("in_reply_to", request.number("msg_id")).bytes("value", found).end();
        } catch (Store.Refused e) {
            answerError(request.number("msg_id"), REFUSED, String.valueOf(e.getMessage()));
        } catch (Exception e) {
            MissingLibrary.checkFailure(e);
            answerError(request.number("msg_id"), UNKNOWN, e.toString());
        } catch (Error e) {
            crash(describe(e));
        }
    }

    @Override
    void endAfterExit(String text) {
        if (server == null) {
            restart(text);
        } else {
            process.crash(text);
        }
    }

    @Override
    void afterStep() {
        if (server != null) {
            Sim.inspect(process, this::reportLeadership);
        }
    }

    private Void reportLeadership() {
        if (server.leads() != leads) {
            leads = !leads;
            process.output("leads").flag("leads", leads).end();
        }
        Set<String> now = server.ledPartitions();
        if (now != partitions && !now.equals(partitions)) {
            Set<String> all = new TreeSet<>(now);
            all.addAll(partitions);
            all.stream().filter(name -> now.contains(name) != partitions.contains(name)).forEach(
                name -> process.output("leads").flag("leads", now.contains(name)).text("partition", name).end());
        }
        partitions = now;
        return null;
    }
}
