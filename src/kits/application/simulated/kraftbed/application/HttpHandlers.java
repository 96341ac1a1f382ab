package kraftbed.application;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The server of an {@link HttpService}. */
final class HttpHandlers {
    private static final int UNAVAILABLE = 503;
    private static final int REDIRECTION = 300;
    private static final Pattern USUAL_HEADER = Pattern.compile("(?i)accept.*|authorization|connection|content-.*"
        + "|cookie|host|http2-settings|keep-alive|te|transfer-encoding|upgrade|user-agent");

    private final HttpService service;

    private HttpHandlers(HttpService service) {
        this.service = service;
    }

    static void serve(HttpService service) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(HttpService.PORT), 0);
        server.createContext("/", new HttpHandlers(service)::answer);
        server.setExecutor(Executors.newCachedThreadPool());
        server.start();
    }

    /** Lets the calling process read the requests of the whole run. */
    static void shareRequests(Testbed bed) {
        for (Dependency dependency : bed.dependencies) {
            if (dependency instanceof HttpService service) {
                service.accepted = Run.current().requests.computeIfAbsent(service.host(), _ -> new ArrayList<>());
            }
        }
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
            exchange.getRequestHeaders().forEach((name, values) -> headers.put(name, String.join(", ", values)));
            var request = new HttpService.Request(exchange.getRequestMethod(), exchange.getRequestURI(), headers,
                new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            Instance caller = Hosts.instanceAt(exchange.getRemoteAddress().getAddress());
            CallFaults.Fate fate = Run.current().callFaults.draw(caller);
            Instance.sleep(1 + fate.delayMs());
            var response =
                fate.loss() == CallFaults.Loss.REQUEST ? HttpService.Response.status(UNAVAILABLE) : handle(request);
            boolean isLost = fate.loss() == CallFaults.Loss.RESPONSE;
            List<String> texts =
                List.of(request.path(), Objects.toString(request.uri().getQuery(), ""), request.body());
            Run.current().tell(caller, new Event.Served(texts), "answers " + request + ownHeaders(headers)
                + (caller == null ? "" : " from " + caller.machine()) + " by the status " + response.status()
                + (fate.delayMs() > 0 ? ", after " + fate.delayMs() + " ms" : "")
                + (isLost ? ", but the connection breaks before the response leaves" : ""));
            if (!isLost) {
                byte[] body = response.body().getBytes(StandardCharsets.UTF_8);
                new TreeMap<>(response.headers()).forEach(exchange.getResponseHeaders()::set);
                exchange.sendResponseHeaders(response.status(), body.length == 0 ? -1 : body.length);
                exchange.getResponseBody().write(body);
            }
        }
    }

    /** The headers that the application has chosen, such as a key for idempotency. */
    private static String ownHeaders(Map<String, String> headers) {
        String own = headers.entrySet().stream().filter(it -> !USUAL_HEADER.matcher(it.getKey()).matches())
            .map(it -> it.getKey() + ": " + String.format("%.40s", it.getValue())).collect(Collectors.joining(", "));
        return own.isEmpty() ? "" : " (" + own + ")";
    }

    private synchronized HttpService.Response handle(HttpService.Request request) {
        try {
            HttpService.Response response = service.handler.handle(request);
            if (response.status() < REDIRECTION) {
                service.accepted.add(request);
            }
            return response;
        } catch (Exception | AssertionError e) {
            new Failure("the handler of " + service.program.name + " answers each request",
                request + " gives " + Instance.inWords(e), new Story(List.of(), List.of()), e).report();
            return HttpService.Response.status(UNAVAILABLE);
        }
    }
}
