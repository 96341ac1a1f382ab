package kraftbed.kafka.checks;

import java.net.InetAddress;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.requests.RequestHeader;

/** Passes requests and responses to the checks, as a server's network threads do. */
final class Exchanges {
    private Exchanges() { }

    /** Each client has one connection. */
    static RequestContext receive(String client, int correlation, ApiMessage request) {
        ApiKeys key = ApiKeys.forId(request.apiKey());
        RequestHeader header = new RequestHeader(key, key.latestVersion(), client, correlation);
        RequestContext context =
            new RequestContext(header, client, InetAddress.getLoopbackAddress(), null, null, null, null, false);
        Responses.onRequest(context, request);
        return context;
    }

    static AbstractResponse parsed(ApiMessage response) {
        ApiKeys key = ApiKeys.forId(response.apiKey());
        short version = key.latestVersion();
        return AbstractResponse.parseResponse(key, MessageUtil.toByteBufferAccessor(response, version), version);
    }

    static void answer(String client, ApiMessage request, ApiMessage response) {
        Responses.buildResponseSend(receive(client, 0, request), parsed(response));
    }
}
