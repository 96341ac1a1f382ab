package kraftbed.kafka.causes;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import kraftbed.kafka.settings.Security;
import kraftbed.kit.Around;
import kraftbed.kit.Checklist;
import kraftbed.kit.Invocation;
import kraftbed.kit.Node;
import kraftbed.kit.Subject;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.authorizer.AuthorizationResult;

/**
 * Lets servers refuse valid credentials for a while, as after their expiry, or while a directory of users is down. An
 * open connection meets a refused password when the connection's session expires.
 */
public final class Lockout {
    private static final Checklist REFUSED = new Checklist("credentials that were refused");

    private List<Integer> servers = List.of();
    private Credential credential;
    private long endMs;

    /** The rights are those of the clients. */
    public enum Credential {
        PASSWORD_OF_CLIENTS, PASSWORD_OF_SERVERS, RIGHT_TO_TOPICS, RIGHT_TO_GROUPS, RIGHT_TO_TRANSACTIONS;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    private Lockout() { }

    public static void declare() {
        REFUSED.declare(Stream.of(Credential.values()).map(Credential::toString).toList());
    }

    /** Returns false if the cluster may still be recovering from the last lockout. */
    public static boolean begin(List<Integer> servers, Credential credential, Duration duration) {
        Lockout lockout = ofRun();
        if (lockout.credential != null && Timeline.nowMs() < lockout.endMs + Reach.LONG.ms()) {
            return false;
        }
        lockout.servers = servers;
        lockout.credential = credential;
        lockout.endMs = Timeline.nowMs() + duration.toMillis();
        return true;
    }

    public static void end() {
        ofRun().endMs = 0;
    }

    @Around("org.apache.kafka.common.security.plain.internals.PlainServerCallbackHandler.authenticate")
    public static Object authenticate(Invocation call) throws Throwable {
        boolean isClient = Security.USER.equals(call.arguments()[0]);
        return (boolean) call.proceed()
            && !refuses(isClient ? Credential.PASSWORD_OF_CLIENTS : Credential.PASSWORD_OF_SERVERS);
    }

    @Around("org.apache.kafka.metadata.authorizer.StandardAuthorizerData.authorize")
    public static Object authorize(Invocation call) throws Throwable {
        Object result = call.proceed();
        boolean isRefused = ((AuthorizableRequestContext) call.arguments()[0]).principal().getName()
            .equals(Security.USER) && switch (((Action) call.arguments()[1]).resourcePattern().resourceType()) {
                case TOPIC -> refuses(Credential.RIGHT_TO_TOPICS);
                case GROUP -> refuses(Credential.RIGHT_TO_GROUPS);
                case TRANSACTIONAL_ID -> refuses(Credential.RIGHT_TO_TRANSACTIONS);
                default -> false;
            };
        return isRefused ? AuthorizationResult.DENIED : result;
    }

    private static boolean refuses(Credential credential) {
        Lockout lockout = ofRun();
        int server = Node.current().id();
        if (lockout.credential != credential || Timeline.nowMs() >= lockout.endMs
            || !lockout.servers.contains(server)) {
            return false;
        }
        REFUSED.use(credential.toString());
        Timeline.note(Fact.LOCKOUT, credential.name(), Subject.instance(server));
        return true;
    }

    private static Lockout ofRun() {
        return Node.current().shared(Lockout.class, Lockout::new);
    }
}
