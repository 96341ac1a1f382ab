package kraftbed.kafka.clients;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftbed.kafka.causes.Names;
import kraftbed.kafka.checks.Calls;
import kraftbed.kafka.events.Event;
import kraftbed.kafka.settings.Configuration;
import kraftbed.kafka.settings.Draws;
import kraftbed.kafka.settings.FeatureLevels;
import kraftbed.kafka.settings.Part;
import kraftbed.kafka.settings.Security;
import kraftbed.kafka.settings.Settings;
import kraftbed.kafka.settings.ShareGroups;
import kraftbed.kafka.settings.Times;
import kraftbed.kit.Call;
import kraftbed.kit.Node;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.FeatureMetadata;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.RaftVoterEndpoint;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.TopicListing;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.server.common.KRaftVersion;

/** The operations of the admin client. A request may arrive twice, so none undoes what the final check expects. */
final class Operator {
    static final String EXTRA = "extra";
    private static final int EXTRA_TOPICS_MAX = 2;
    private static final int EXTRA_PARTITIONS_MAX = 2;
    private static final int GROUPS = 6;
    private static final int RECORDS_KEPT_MAX = 8;
    private static final List<String> OF_COORDINATORS = List.of("__consumer_offsets", "__transaction_state");
    /** The final check sets or needs these settings of topics, and a preallocated segment must be small. */
    private static final Set<String> KEPT =
        Set.of("segment.ms", "min.cleanable.dirty.ratio", "preallocate", "segment.bytes");
    private static final int CALLS_AT_ONCE = 4;
    private static final double QUOTA_BYTES_PER_SECOND = 4096;

    final Admin admin;
    private final Node machine;
    private final Run run;
    private final AnyCall anyCall;

    /** A change of the metadata that was requested. */
    sealed interface Change { }

    /** The id is null until the creation is acknowledged. */
    static final class Topic implements Change {
        final String name;
        Uuid id;
        boolean isDeleted;

        Topic(String name) {
            this.name = name;
        }
    }

    record Setting(String topic, ConfigEntry entry, Future<Void> result) implements Change { }

    Operator(Node machine) {
        this.machine = machine;
        run = Run.of(machine);
        String name = "admin" + run.nextId();
        Settings settings = Configuration.ofClient(machine, name);
        Times.set(machine, settings, "default.api.timeout.ms", machine.requestTimeout().multipliedBy(3));
        admin = new Draws(machine, name)
            .create(Part.ADMIN, settings, all -> Calls.watch(Admin.class, Admin.create(all), all));
        anyCall = new AnyCall(machine, Admin.class, "close");
    }

    void setUp() throws ExecutionException, InterruptedException {
        for (Future<Void> change : setUpCluster()) {
            change.get();
        }
        List<NewTopic> topics = Topics.first(machine);
        for (KafkaFuture<Void> created : admin.createTopics(topics).values().values()) {
            try {
                created.get();
            } catch (ExecutionException e) {
                if (!(e.getCause() instanceof TopicExistsException)) {
                    throw e;
                }
            }
        }
        if (run.topics.isEmpty()) {
            topics.forEach(topic -> run.topics.put(topic.name(), topic.numPartitions()));
            new Event("partition").with("partition", Names.CLEANED + "-0")
                .with("cleanup", machine.isOn("compaction") ? "compact" : "delete").report();
        }
    }

    private List<Future<Void>> setUpCluster() {
        List<Future<Void>> changes = new ArrayList<>();
        var telemetry = new ConfigResource(ConfigResource.Type.CLIENT_METRICS, "all");
        changes.add(set(telemetry, Map.of("metrics", "org.apache.kafka", "interval.ms", "2000")));
        if (ShareGroups.areOn(machine)) {
            changes.add(set(new ConfigResource(ConfigResource.Type.valueOf("GROUP"), Names.SHARERS),
                ShareGroups.ofGroup()));
        }
        if (machine.isOn("quotas")) {
            changes.add(admin.alterClientQuotas(
                List.of(Arguments.quota(null, "producer_byte_rate", QUOTA_BYTES_PER_SECOND))).all());
        }
        if (Security.isOn(machine)) {
            changes.addAll(FeatureChecks.setUpSecurity(admin));
        }
        return changes;
    }

    Future<Void> set(ConfigResource resource, Map<String, String> settings) {
        List<AlterConfigOp> changes = new TreeMap<>(settings).entrySet().stream()
            .map(it -> new AlterConfigOp(new ConfigEntry(it.getKey(), it.getValue()), AlterConfigOp.OpType.SET))
            .toList();
        return admin.incrementalAlterConfigs(Map.of(resource, changes)).all();
    }

    /** Does not wait for the results. Many methods need the spare topic, so it is often created, and deleted again. */
    void callAnyMethods(Call call) {
        if (Run.oneIn(4)) {
            admin.createTopics(List.of(Topics.create(machine, Names.SPARE, 1, new Settings())));
        }
        for (int count = 1 + Run.below(CALLS_AT_ONCE); count > 0; count--) {
            call.append(anyCall.on(admin, List.of()));
        }
    }

    void moveToFolder(Call call) throws ExecutionException, InterruptedException, TimeoutException {
        TopicPartition partition = Run.draw(run.partitions());
        var replica = new TopicPartitionReplica(partition.topic(), partition.partition(),
            Run.draw(Configuration.brokers(machine)));
        String folder = Run.draw(Configuration.logFolders(machine));
        call.append("moves " + partition + " of broker " + replica.brokerId() + " to " + folder);
        Client.await(machine, Calls.atRandom(admin).alterReplicaLogDirs(Map.of(replica, folder)).all());
    }

    /** The scenario decides on the kind of the quorum, and on eligible leader replicas. */
    void raiseFeature(Call call) throws ExecutionException, InterruptedException, TimeoutException {
        FeatureMetadata features = Client.await(machine, admin.describeFeatures().featureMetadata());
        String name = Run.draw(features.supportedFeatures().keySet().stream().sorted()
            .filter(it -> !it.equals(KRaftVersion.FEATURE_NAME) && !it.equals(FeatureLevels.ELIGIBLE_REPLICAS))
            .toList());
        short level = features.supportedFeatures().get(name).maxVersion();
        call.append("raises " + name + " to " + level);
        var update = Map.of(name, new FeatureUpdate(level, FeatureUpdate.UpgradeType.UPGRADE));
        Client.await(machine, Calls.atRandom(admin).updateFeatures(update, new UpdateFeaturesOptions()).all());
    }

    /** Creates a topic with two replicas, or deletes one if there are enough. */
    void changeTopics(Call call) throws ExecutionException, InterruptedException, TimeoutException {
        List<Topic> topics = run.changes.stream().filter(Topic.class::isInstance).map(Topic.class::cast)
            .filter(topic -> run.topics.containsKey(topic.name)).toList();
        if (topics.size() >= EXTRA_TOPICS_MAX) {
            delete(topics.get(0), call);
            return;
        }
        Topic topic = new Topic(EXTRA + run.nextId());
        call.append("creates " + topic.name);
        run.changes.add(topic);
        NewTopic request = Topics.create(machine, topic.name, 1, new Settings());
        Client.await(machine, admin.createTopics(List.of(request)).topicId(topic.name).thenApply(id -> {
            topic.id = id;
            return run.topics.put(topic.name, 1);
        }));
    }

    private void delete(Topic topic, Call call) throws ExecutionException, InterruptedException, TimeoutException {
        call.append("deletes " + topic.name);
        run.topics.remove(topic.name);
        // A late copy of the request that created it can create another topic of this name.
        possiblePartitions(topic.name).forEach(it -> new Event("unprotected").with("partition", it)
            .with("condition", "the topic " + topic.name + " was deleted").report());
        Client.await(machine, admin.deleteTopics(List.of(topic.name)).all().thenApply(done -> topic.isDeleted = true));
    }

    /** Groups must then notice one more partition. */
    void addPartition() throws ExecutionException, InterruptedException, TimeoutException {
        String topic = Run.draw(run.topics.keySet().stream()
            .filter(it -> it.equals(Run.NUMBERS) || it.startsWith(EXTRA)).toList());
        int count = topic.equals(Run.NUMBERS) ? (int) machine.number("partitions") + 1 : EXTRA_PARTITIONS_MAX;
        if (run.topics.getOrDefault(topic, count) < count) {
            var wanted = Map.of(topic, NewPartitions.increaseTo(count));
            Client.await(machine, Calls.atRandom(admin).createPartitions(wanted).all()
                .thenApply(done -> run.topics.replace(topic, count)));
        }
    }

    /** The partitions that an extra topic has, or may get. */
    static Stream<TopicPartition> possiblePartitions(String extra) {
        return IntStream.range(0, EXTRA_PARTITIONS_MAX).mapToObj(index -> new TopicPartition(extra, index));
    }

    /** The log may then start within a batch or a transaction. */
    void deleteRecords(Call call) throws ExecutionException, InterruptedException, TimeoutException {
        TopicPartition partition = new TopicPartition(Names.CLEANED, 0);
        if (Client.hasRetention(machine, partition)) {
            var end = admin.listOffsets(Map.of(partition, OffsetSpec.latest())).partitionResult(partition);
            long start = Math.max(0, Client.await(machine, end).offset() - Run.below(RECORDS_KEPT_MAX));
            call.append("below offset " + start + " of " + partition);
            Client.await(machine, admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(start))).all());
        }
    }

    /** Changes each setting of a topic at most once. Brokers refuse the settings that are not dynamic. */
    void changeSetting(Call call) throws ExecutionException, InterruptedException, TimeoutException {
        boolean isOfBrokers = Run.oneIn(3);
        String topic = Run.draw(run.partitions()).topic();
        TreeMap<String, String> drawn =
            new Draws(machine, "change " + run.nextId()).draw(isOfBrokers ? Part.SERVER : Part.TOPIC);
        drawn.keySet().removeAll(isOfBrokers ? Configuration.ofServer(machine).required().keySet() : KEPT);
        drawn.keySet().removeIf(name -> name.startsWith("internal.") || run.changes.stream().anyMatch(
            it -> it instanceof Setting other && other.topic.equals(topic) && other.entry.name().equals(name)));
        if (!drawn.isEmpty()) {
            String name = Run.draw(List.copyOf(drawn.keySet()));
            call.append("sets " + name + "=" + drawn.get(name) + " in " + (isOfBrokers ? "all brokers" : topic));
            var resource = isOfBrokers ? new ConfigResource(ConfigResource.Type.BROKER, "") : Topics.resource(topic);
            Calls.atRandom(admin);
            Future<Void> result = set(resource, Map.of(name, drawn.get(name)));
            if (!isOfBrokers) {
                run.changes.add(new Setting(topic, new ConfigEntry(name, drawn.get(name)), result));
            }
            Client.await(machine, result);
        }
    }

    /** Also moves coordinators, cancels reassignments, and changes the number of replicas between two and three. */
    void reassign(Call call) throws ExecutionException, InterruptedException, TimeoutException {
        TopicPartition partition = !Run.oneIn(3) ? Run.draw(run.partitions())
            : new TopicPartition(Run.draw(OF_COORDINATORS), Run.below((int) machine.number("partitions")));
        List<Integer> rest = new ArrayList<>(Configuration.brokers(machine));
        List<Integer> replicas = new ArrayList<>();
        for (int count = Math.min(rest.size(), 2 + Run.below(2)); count > 0; count--) {
            replicas.add(rest.remove(Run.below(rest.size())));
        }
        var target = Optional.of(new NewPartitionReassignment(replicas)).filter(it -> !Run.oneIn(5));
        call.append(target.isEmpty() ? "cancels the move of " + partition : "moves " + partition + " to " + replicas);
        Client.await(machine, Calls.atRandom(admin).alterPartitionReassignments(Map.of(partition, target)).all());
    }

    void electLeaders() throws ExecutionException, InterruptedException, TimeoutException {
        Client.await(machine, Calls.atRandom(admin).electLeaders(ElectionType.PREFERRED, null).partitions());
    }

    /** Only the last commit of a group can be checked, so there are several groups without members. */
    void commitOffset() throws ExecutionException, InterruptedException, TimeoutException {
        Client.await(machine, commitOffset("group" + Run.below(GROUPS)));
    }

    Future<Void> commitOffset(String group) {
        var offsets = Map.of(Run.draw(run.partitionsOf(Run.NUMBERS)),
            new OffsetAndMetadata(run.nextId(), Sizes.drawMetadata()));
        Commit commit = new Commit(machine, group, offsets, null, admin.metrics());
        return admin.alterConsumerGroupOffsets(group, offsets).all()
            .whenComplete((done, error) -> commit.end(error == null));
    }

    /** Adds a controller that is no voter, or else removes one. It then goes on as an observer. */
    void changeVoters(Call call) throws ExecutionException, InterruptedException, TimeoutException {
        QuorumInfo quorum = Client.await(machine, admin.describeMetadataQuorum().quorumInfo());
        List<Integer> missing = new ArrayList<>(machine.voters());
        missing.removeAll(quorum.voters().stream().map(QuorumInfo.ReplicaState::replicaId).toList());
        int id = Run.draw(missing.isEmpty() ? machine.voters() : missing);
        call.append((missing.isEmpty() ? "removes" : "adds") + " the voter " + id);
        var address =
            new RaftVoterEndpoint(Configuration.CONTROLLER_LISTENER, Node.host(id), Configuration.CONTROLLER_PORT);
        Calls.atRandom(admin);
        Client.await(machine, missing.isEmpty() ? admin.removeRaftVoter(id, Configuration.directory(id)).all()
            : admin.addRaftVoter(id, Configuration.directory(id), Set.of(address)).all());
    }

    /** The first acknowledged change that a broker does not show, or null. */
    String missingChange() throws ExecutionException, InterruptedException {
        List<Uuid> listed = admin.listTopics().listings().get().stream().map(TopicListing::topicId).toList();
        for (Change change : List.copyOf(run.changes)) {
            if (change instanceof Topic topic && topic.isDeleted && listed.contains(topic.id)) {
                return "the deleted topic " + topic.name + " exists";
            } else if (change instanceof Topic topic && run.topics.containsKey(topic.name)
                && !listed.contains(topic.id)) {
                return "the created topic " + topic.name + " is missing";
            } else if (change instanceof Setting setting && run.topics.containsKey(setting.topic)
                && isAcknowledged(setting.result)) {
                ConfigResource resource = Topics.resource(setting.topic);
                String name = setting.entry.name();
                String found = admin.describeConfigs(List.of(resource)).all().get().get(resource).get(name).value();
                if (!found.equals(setting.entry.value())) {
                    return setting.topic + " has " + name + "=" + found + ", but was set to " + setting.entry.value();
                }
            }
        }
        return null;
    }

    private static boolean isAcknowledged(Future<Void> result) throws InterruptedException {
        try {
            result.get();
            return true;
        } catch (ExecutionException e) {
            return false;
        }
    }
}
