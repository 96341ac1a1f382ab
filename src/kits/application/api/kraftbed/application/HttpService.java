package kraftbed.application;

import java.net.URI;
import java.util.List;
import java.util.Map;

/**
 * An HTTP server whose responses come from a {@link Handler}. During the faults, a request of an instance may be slow,
 * get the status 503 without reaching the handler, or lose its connection after the handler has run.
 */
public final class HttpService extends Dependency {
    static final int PORT = 80;

    final Handler handler;
    /** All processes of a run share this list. */
    List<Request> accepted = List.of();

    /** Gets one request at a time. A restart resets the handler's variables, but not {@link #requests}. */
    @FunctionalInterface
    public interface Handler {
        Response handle(Request request) throws Exception;
    }

    /** {@code uri} has the path and the query. The names of {@code headers} may have any case. */
    public record Request(String method, URI uri, Map<String, String> headers, String body) {
        public String path() {
            return uri.getPath();
        }

        @Override
        public String toString() {
            return method + " " + uri + (body.isEmpty() ? "" : " with " + Output.pair(null, body));
        }
    }

    public record Response(int status, Map<String, String> headers, String body) {
        /** The status 200, with plain text. */
        public static Response text(String body) {
            return new Response(200, Map.of("Content-Type", "text/plain; charset=utf-8"), body);
        }

        /** The status 200, with JSON. */
        public static Response json(String body) {
            return new Response(200, Map.of("Content-Type", "application/json"), body);
        }

        /** This status, without a body. */
        public static Response status(int status) {
            return new Response(status, Map.of(), "");
        }
    }

    HttpService(String name, Handler handler) {
        super(name, null);
        this.handler = handler;
    }

    /** The URL, without a final slash. */
    public String url() {
        return "http://" + host();
    }

    /** The requests that the handler has answered with a status below 300, in their order. */
    public List<Request> requests() {
        return List.copyOf(accepted);
    }

    /** The output for a promise: each of the {@link #requests} is one result, whose value is the request's body. */
    public Output<Request> asOutput() {
        return new Results<>(program.name, this::requests, Request::body);
    }
}
