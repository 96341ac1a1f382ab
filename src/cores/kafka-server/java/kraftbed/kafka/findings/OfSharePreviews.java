package kraftbed.kafka.findings;

import static kraftbed.kafka.common.findings.Finding.LOADED_SHARE_MEMBER_HAS_NO_SESSION;
import static kraftbed.kafka.common.findings.Finding.SHARE_STATE_REQUEST_IS_NOT_RETRIED;
import static kraftbed.kafka.common.release.Internals.call;
import static kraftbed.kafka.common.release.Internals.valueOf;

import java.util.Map;
import kraftbed.kafka.common.release.Release;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;
import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.coordinator.group.Group;

/** The workarounds for findings in the share groups of 4.0 and 4.1, which later releases have fixed. */
public final class OfSharePreviews {
    private OfSharePreviews() { }

    @Around(value = "org.apache.kafka.server.share.persister.PersisterStateManager$PersisterStateManagerHandler"
        + ".onComplete", isOptional = true)
    public static Object onStateResponse(Invocation call) throws Throwable {
        if (!Release.isAtLeast(4, 2)) {
            failIfDisconnected(call.receiver(), (ClientResponse) call.arguments()[0]);
        }
        return call.proceed();
    }

    /** Ends the request with an error after which clients retry. Only a handler's first result counts. */
    public static void failIfDisconnected(Object handler, ClientResponse response) {
        if (response.wasDisconnected()
            && SHARE_STATE_REQUEST_IS_NOT_RETRIED.acts("give up a request to the share coordinator")) {
            call(handler, "findCoordinatorErrorResponse", Errors.COORDINATOR_NOT_AVAILABLE, null);
        }
    }

    @Around("org.apache.kafka.coordinator.group.GroupMetadataManager.onLoaded")
    public static Object onLoaded(Invocation call) throws Throwable {
        if (!Release.isAtLeast(4, 1)) {
            startSessions(call.receiver());
        }
        return call.proceed();
    }

    public static void startSessions(Object coordinator) {
        ((Map<?, ?>) valueOf(coordinator, "groups")).forEach((id, group) -> {
            if (((Group) group).type() == Group.GroupType.SHARE) {
                for (Object member : ((Map<?, ?>) valueOf(group, "members")).keySet()) {
                    if (LOADED_SHARE_MEMBER_HAS_NO_SESSION.acts("load a member of a share group without a session")) {
                        call(coordinator, "scheduleShareGroupSessionTimeout", id, member);
                    }
                }
            }
        });
    }
}
