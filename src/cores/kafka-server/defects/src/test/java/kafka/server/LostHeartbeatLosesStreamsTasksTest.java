package kafka.server;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.StreamsGroupHeartbeatRequest;
import org.apache.kafka.common.utils.Utils;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A member of a streams group gets its tasks although a response is lost. The test plays the member. */
@Timeout(180)
class LostHeartbeatLosesStreamsTasksTest {
    @Test
    void testRetryGetsTheTasks(@TempDir Path directory) throws Exception {
        try (SingleNode node = new SingleNode(directory)) {
            node.set("offsets.topic.num.partitions", "1");
            node.set("offsets.topic.replication.factor", "1");
            node.format();
            node.start();
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", SingleNode.HOST + ":" + node.directPort))) {
                // This call returns when the coordinator is ready.
                admin.listConsumerGroupOffsets("group").all().get();
                var topology = new StreamsGroupHeartbeatRequestData.Topology().setSubtopologies(List.of(
                    new StreamsGroupHeartbeatRequestData.Subtopology()
                        .setSubtopologyId("0").setSourceTopics(List.of("input"))));
                var response = send(node,
                    withoutTasks(0).setTopology(topology).setProcessId("process").setRebalanceTimeoutMs(300_000));
                admin.createTopics(List.of(new NewTopic("input", 1, (short) 1))).all().get();

                int knownEpoch;
                do {
                    Thread.sleep(100);
                    knownEpoch = response.memberEpoch();
                    response = send(node, heartbeat(knownEpoch));
                } while (response.activeTasks() == null || response.activeTasks().isEmpty());

                // The last response is lost. The Java client then keeps its epoch, and reports the tasks that it has.
                assertEquals(response.activeTasks(), send(node, withoutTasks(knownEpoch)).activeTasks(),
                    "DEFECT: the coordinator accepts the retry, and does not repeat the tasks");
            }
        }
    }

    private static StreamsGroupHeartbeatRequestData heartbeat(int epoch) {
        return new StreamsGroupHeartbeatRequestData().setGroupId("group").setMemberId("member").setMemberEpoch(epoch);
    }

    private static StreamsGroupHeartbeatRequestData withoutTasks(int epoch) {
        return heartbeat(epoch).setActiveTasks(List.of()).setStandbyTasks(List.of()).setWarmupTasks(List.of());
    }

    private static StreamsGroupHeartbeatResponseData send(SingleNode node, StreamsGroupHeartbeatRequestData data)
        throws IOException {
        var request = new StreamsGroupHeartbeatRequest(data, (short) 0);
        var header = new RequestHeader(request.apiKey(), request.version(), "test", 0);
        byte[] bytes = Utils.toArray(request.serializeWithHeader(header));
        try (Socket socket = new Socket(SingleNode.HOST, node.directPort)) {
            var output = new DataOutputStream(socket.getOutputStream());
            output.writeInt(bytes.length);
            output.write(bytes);
            var input = new DataInputStream(socket.getInputStream());
            var response = AbstractResponse.parseResponse(ByteBuffer.wrap(input.readNBytes(input.readInt())), header);
            var result = (StreamsGroupHeartbeatResponseData) response.data();
            assertEquals(0, result.errorCode(), result.errorMessage());
            return result;
        }
    }
}
