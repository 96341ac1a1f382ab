package kraftbed.postgres;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Answers each {@link Request} on standard input. The working folder gets a cluster for each server of a test. */
public final class Controller {
    /** Computing takes no simulated time, so no timeout of PostgreSQL ends an endless query. */
    private static final int PATIENCE_SECONDS = 30;

    private final Installation installation;
    private final Path project;
    private final Map<String, Path> folders = new HashMap<>();
    private final Map<Path, Template> templates = new HashMap<>();
    private final Map<String, Cluster> running = new HashMap<>();
    private volatile boolean isOverdue;

    private Controller(Installation installation, Path project) {
        this.installation = installation;
        this.project = project;
    }

    /** The arguments are the file of the {@link Installation}, and the project. A response begins with its length. */
    public static void main(String[] arguments) throws IOException {
        Controller controller = new Controller(Installation.read(Path.of(arguments[0])), Path.of(arguments[1]));
        DataInputStream requests = new DataInputStream(new BufferedInputStream(System.in));
        ScheduledExecutorService watchdog = Executors.newSingleThreadScheduledExecutor();
        try (OutputStream responses = new FileOutputStream(FileDescriptor.out)) {
            while (true) {
                Request request = Request.read(requests);
                Future<?> alarm = watchdog.schedule(controller::giveUp, PATIENCE_SECONDS, TimeUnit.SECONDS);
                ByteArrayOutputStream bytes = new ByteArrayOutputStream();
                controller.answer(request).write(new DataOutputStream(bytes));
                alarm.cancel(false);
                responses.write(ByteBuffer.allocate(Integer.BYTES + bytes.size()).putInt(bytes.size())
                    .put(bytes.toByteArray()).array());
            }
        } catch (EOFException e) {
            // The core has ended.
            return;
        } finally {
            killAll();
            watchdog.shutdownNow();
        }
    }

    private Response answer(Request request) {
        try {
            Response response = carryOut(request);
            return isOverdue ? overdue() : response;
        } catch (IOException e) {
            return isOverdue ? overdue() : Response.ofTrouble(String.valueOf(e.getMessage()));
        }
    }

    private Response carryOut(Request request) throws IOException {
        Request.Action action = request.action();
        if (List.of(Request.Action.CREATE, Request.Action.START, Request.Action.KILL).contains(action)
            && running.remove(request.server()) instanceof Cluster former) {
            former.kill();
        }
        // The path of a socket has at most 107 bytes, and a host name may be longer.
        Path folder = folders.computeIfAbsent(request.server(), _ -> Path.of("postgres-" + folders.size()));
        if (action == Request.Action.KILL) {
            return new Response("", Long.MAX_VALUE, List.of());
        } else if (action == Request.Action.CREATE) {
            Template template = templates.computeIfAbsent(folder,
                _ -> new Template(installation, project, Path.of("template-" + templates.size())));
            byte[] result = template.copyTo(folder, request).bytes();
            return new Response("", Long.MAX_VALUE, List.of(new Response.Output(request.number(), result, true)));
        } else if (action == Request.Action.START) {
            running.put(request.server(), new Cluster(installation, folder, request.number(), request.nowMs()));
        }
        return running.get(request.server()).answer(request);
    }

    private void giveUp() {
        isOverdue = true;
        killAll();
    }

    private static Response overdue() {
        return Response.ofTrouble("it has computed for " + PATIENCE_SECONDS + " real seconds without a wait");
    }

    private static void killAll() {
        ProcessHandle.current().descendants().toList().forEach(ProcessHandle::destroyForcibly);
    }
}
