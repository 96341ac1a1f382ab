package kraftbed.kafka.causes;

import java.time.Duration;
import java.util.List;
import kraftbed.kafka.settings.Security;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;
import kraftbed.kit.Node;
import kraftbed.kit.Sometimes;
import kraftbed.kit.Subject;

/**
 * Lets servers refuse right passwords for a while, as after their expiry, or while a directory of users is down. An
 * open connection meets the refusal when its session expires.
 */
public final class RefusedLogins {
    private static final Sometimes OF_CLIENT = new Sometimes("a server refuses the password of a client");
    private static final Sometimes OF_SERVER = new Sometimes("a server refuses the password of another server");

    private List<Integer> servers = List.of();
    private String user;
    private long endMs;

    private RefusedLogins() { }

    /** Begins a refusal, unless the cluster may still be recovering from the last one. Returns whether it has. */
    public static boolean begin(List<Integer> servers, String user, Duration duration) {
        RefusedLogins refusal = ofRun();
        if (refusal.user != null && Timeline.nowMs() < refusal.endMs + Reach.LONG.ms()) {
            return false;
        }
        refusal.servers = servers;
        refusal.user = user;
        refusal.endMs = Timeline.nowMs() + duration.toMillis();
        return true;
    }

    public static void end() {
        ofRun().endMs = 0;
    }

    @Around("org.apache.kafka.common.security.plain.internals.PlainServerCallbackHandler.authenticate")
    public static Object authenticate(Invocation call) throws Throwable {
        RefusedLogins refusal = ofRun();
        int server = Node.current().id();
        if (Timeline.nowMs() >= refusal.endMs || !refusal.servers.contains(server)
            || !refusal.user.equals(call.arguments()[0])) {
            return call.proceed();
        }
        (refusal.user.equals(Security.USER) ? OF_CLIENT : OF_SERVER).happensIf(true);
        Timeline.note(Fact.REFUSED_LOGIN, Subject.instance(server));
        return false;
    }

    private static RefusedLogins ofRun() {
        return Node.current().shared(RefusedLogins.class, RefusedLogins::new);
    }
}
