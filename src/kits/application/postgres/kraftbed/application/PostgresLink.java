package kraftbed.application;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import kraftbed.jvm.threads.Sim;
import kraftbed.postgres.Controller;
import kraftbed.postgres.Request;
import kraftbed.postgres.Response;

/** The pipes to the {@link Controller}. An exchange takes no simulated time, and no other thread runs during it. */
final class PostgresLink {
    private static final List<String> JVM_OPTIONS =
        List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData", "-Xms16m", "-Xmx512m");

    private PostgresLink() { }

    /** Only the adapter's {@code main} can start a real process. The temporary folder is then the scratch folder. */
    static Process startController(Path installation) throws IOException, URISyntaxException {
        Path classes = Path.of(Controller.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        ProcessBuilder command = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin/java").toString());
        command.command().addAll(JVM_OPTIONS);
        command.command().addAll(List.of("-cp", "" + classes, Controller.class.getName(), "" + installation));
        command.command().add(Path.of("/proc/self/cwd").toRealPath().toString());
        return command.directory(new File(System.getProperty("java.io.tmpdir")))
            .redirectError(ProcessBuilder.Redirect.INHERIT).start();
    }

    static Response exchange(Process controller, Request request) {
        try {
            byte[] bytes = exchange(controller, bytesOf(request));
            return bytes == null ? new Response("its controller has ended", 0, List.of())
                : Response.read(new DataInputStream(new ByteArrayInputStream(bytes)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Prepares a request that is made outside the simulated threads, and whose response says nothing. */
    static Runnable later(Process controller, Request request) throws IOException {
        byte[] bytes = bytesOf(request);
        return () -> exchange(controller, bytes);
    }

    private static byte[] bytesOf(Request request) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        request.write(new DataOutputStream(bytes));
        return bytes.toByteArray();
    }

    /** Null if the controller has ended. */
    private static byte[] exchange(Process controller, byte[] request) {
        return Sim.unhooked(() -> {
            try {
                controller.getOutputStream().write(request);
                controller.getOutputStream().flush();
                DataInputStream responses = new DataInputStream(controller.getInputStream());
                return responses.readNBytes(responses.readInt());
            } catch (IOException e) {
                return null;
            }
        });
    }
}
