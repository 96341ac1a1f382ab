package kafka.server;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.InitializeShareGroupStateRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.InitializeShareGroupStateRequest;
import org.apache.kafka.common.requests.ReadShareGroupStateSummaryRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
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
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A share group keeps its position when a copy of its InitializeShareGroupState request arrives late. */
@Timeout(240)
class LateInitializationResetsShareStateTest {
    @Test
    void testGroupSkipsNoRecord(@TempDir Path directory) throws Exception {
        try (SingleNode node = new SingleNode(directory)) {
            node.set("offsets.topic.num.partitions", "1");
            node.set("offsets.topic.replication.factor", "1");
            node.set("group.share.min.heartbeat.interval.ms", "200");
            node.set("group.share.heartbeat.interval.ms", "200");
            node.set("share.coordinator.state.topic.num.partitions", "1");
            node.set("share.coordinator.state.topic.replication.factor", "1");
            node.set("share.coordinator.state.topic.min.isr", "1");
            node.format();
            node.start();
            String address = SingleNode.HOST + ":" + node.directPort;
            Map<String, Object> settings = Map.of("bootstrap.servers", address);
            try (Admin admin = Admin.create(settings);
                var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
                Uuid topic = admin.createTopics(List.of(new NewTopic("topic", 1, (short) 1))).topicId("topic").get();
                // The second round moves the stored start offset.
                sendUntilRead(address, producer, "first");
                sendUntilRead(address, producer, "second");
                repeatInitialization(node, topic);
                producer.send(new ProducerRecord<>("topic", "waiting")).get();
                node.stop();
                node.start();
                List<String> read = sendUntilRead(address, producer, "last");
                assertEquals(1, read.stream().filter("waiting"::equals).count(), "DEFECT: the group skips a record");
            }
        }
    }

    /** Returns the values that a new member has read and acknowledged. */
    private static List<String> sendUntilRead(String address, KafkaProducer<String, String> producer, String value)
        throws Exception {
        Map<String, Object> settings = Map.of("bootstrap.servers", address, "group.id", "group");
        try (var member = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            member.subscribe(List.of("topic"));
            List<String> read = new ArrayList<>();
            while (!read.contains(value)) {
                producer.send(new ProducerRecord<>("topic", value)).get();
                member.poll(Duration.ofMillis(500)).forEach(record -> read.add(record.value()));
            }
            member.commitSync();
            return read;
        }
    }

    /** Sends the group coordinator's request again: it has the state's epoch, and no start offset. */
    private static void repeatInitialization(SingleNode node, Uuid topic) throws IOException {
        var query = new ReadShareGroupStateSummaryRequestData().setGroupId("group").setTopics(List.of(
            new ReadShareGroupStateSummaryRequestData.ReadStateSummaryData().setTopicId(topic)
                .setPartitions(List.of(new ReadShareGroupStateSummaryRequestData.PartitionData()))));
        var summary = (ReadShareGroupStateSummaryResponseData)
            send(node, new ReadShareGroupStateSummaryRequest.Builder(query).build());
        var partition = new InitializeShareGroupStateRequestData.PartitionData()
            .setStateEpoch(summary.results().get(0).partitions().get(0).stateEpoch()).setStartOffset(-1);
        var copy = new InitializeShareGroupStateRequestData().setGroupId("group").setTopics(List.of(
            new InitializeShareGroupStateRequestData.InitializeStateData()
                .setTopicId(topic).setPartitions(List.of(partition))));
        send(node, new InitializeShareGroupStateRequest.Builder(copy).build());
    }

    private static ApiMessage send(SingleNode node, AbstractRequest request) throws IOException {
        var header = new RequestHeader(request.apiKey(), request.version(), "test", 0);
        byte[] bytes = Utils.toArray(request.serializeWithHeader(header));
        try (Socket socket = new Socket(SingleNode.HOST, node.directPort)) {
            var output = new DataOutputStream(socket.getOutputStream());
            output.writeInt(bytes.length);
            output.write(bytes);
            var input = new DataInputStream(socket.getInputStream());
            var response = AbstractResponse.parseResponse(ByteBuffer.wrap(input.readNBytes(input.readInt())), header);
            return response.data();
        }
    }
}
