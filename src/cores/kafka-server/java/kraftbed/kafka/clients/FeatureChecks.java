package kraftbed.kafka.clients;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Supplier;
import kraftbed.kafka.causes.Exemption;
import kraftbed.kafka.causes.Fact;
import kraftbed.kafka.causes.Leaders;
import kraftbed.kafka.causes.Names;
import kraftbed.kafka.causes.Scope;
import kraftbed.kafka.causes.Timeline;
import kraftbed.kafka.checks.OpenTransactions;
import kraftbed.kafka.checks.WallClocks;
import kraftbed.kafka.settings.Configuration;
import kraftbed.kafka.settings.Security;
import kraftbed.kafka.settings.Settings;
import kraftbed.kit.Node;
import kraftbed.kit.Subject;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;

/** After the faults, each feature that the run has must work. A check returns what is still wrong, or null. */
final class FeatureChecks {
    private static final TopicPartition CLEANED = new TopicPartition(Names.CLEANED, 0);
    private static final TopicPartition NUMBERS = new TopicPartition(Run.NUMBERS, 0);

    private final Node machine;
    private final Run run;
    private final Operator operator;
    private final Supplier<RecordWriter> writer;
    /** The checks that have not passed yet. */
    private final Map<String, Callable<String>> open = new LinkedHashMap<>();
    /** The offset of a record that the housekeeping must remove from each partition. */
    private final Map<TopicPartition, Long> marks = new HashMap<>();
    private RecordWriter throttled;
    private String nextFolder;

    FeatureChecks(Node machine, Operator operator, Supplier<RecordWriter> writer) {
        this.machine = machine;
        this.operator = operator;
        this.writer = writer;
        run = Run.of(machine);
        if (machine.isOn("compaction")) {
            open.put("compaction",
                () -> mayCleanLate(CLEANED) || OpenTransactions.mayHang(CLEANED) ? null : compaction());
        } else {
            open.put("retention", () -> mayCleanLate(CLEANED) ? null : logStart(CLEANED, OffsetSpec.earliest()));
        }
        if (Configuration.hasTieredStorage(machine)) {
            open.put("tiered storage", () -> mayCleanLate(NUMBERS) || OpenTransactions.mayHang(NUMBERS) ? null
                : logStart(NUMBERS, OffsetSpec.earliestLocal()));
        }
        open.put("a transaction", this::transaction);
        open.put("a commit of offsets", this::commit);
        if (Configuration.logFolders(machine).size() > 1) {
            open.put("a move between log folders", this::move);
        }
        if (machine.isOn("quotas")) {
            open.put("a quota", this::quota);
        }
        if (Security.isOn(machine)) {
            open.put("authentication", this::authentication);
            open.put("authorization", this::authorization);
        }
    }

    /** Tries all open checks once. */
    String brokenFeature() throws Exception {
        List<String> problems = new ArrayList<>();
        for (String feature : List.copyOf(open.keySet())) {
            String problem = FinalCheck.attempt(open.get(feature));
            if (problem == null) {
                open.remove(feature);
            } else {
                problems.add(feature + " does not work: " + problem);
            }
        }
        return problems.isEmpty() ? null : String.join("; ", problems);
    }

    /** The age of a record is the difference of two wall clocks. */
    private static boolean mayCleanLate(TopicPartition partition) {
        return Exemption.LATE_CLEANING.covers(Scope.of(partition))
            || WallClocks.isFarBehindCaller(Leaders.of(partition));
    }

    /** Sends a record that lets the active segment roll, and returns its offset. */
    private long roll(TopicPartition partition) throws ExecutionException, InterruptedException {
        if (!marks.containsKey(partition)) {
            operator.set(Topics.resource(partition.topic()),
                Map.of("segment.ms", "" + machine.electionTimeout().toMillis() / 2)).get();
        }
        // A segment rolls by the time since its first batch, which can be a marker with the leader's time.
        if (WallClocks.leadOverCallerMs(Leaders.of(partition)) > machine.requestTimeout().toMillis()) {
            transact("roller", it -> it.send(partition, 0, null));
        }
        return writer.get().send(partition, 0, null).get().offset();
    }

    private String logStart(TopicPartition partition, OffsetSpec start)
        throws ExecutionException, InterruptedException {
        roll(partition);
        long found = operator.admin.listOffsets(Map.of(partition, start)).partitionResult(partition).get().offset();
        long mark = marks.computeIfAbsent(partition, it -> found);
        return found > mark ? null : "the leader of " + partition + " still has the expired record at offset " + mark;
    }

    private String compaction() throws ExecutionException, InterruptedException {
        long last = roll(CLEANED);
        long mark = marks.computeIfAbsent(CLEANED, it -> last);
        RecordReader reader = RecordReader.alone(machine, true, null);
        try {
            reader.consumer.assign(List.of(CLEANED));
            reader.seek(CLEANED, mark);
            var records = reader.poll(machine.requestTimeout()).records(CLEANED);
            return !records.isEmpty() && records.get(0).offset() > mark ? null
                : CLEANED + " still has the record at offset " + mark + ", whose key later records have";
        } finally {
            reader.close(Duration.ZERO);
        }
    }

    /** The reads that follow must find its record and its offset. */
    @SuppressWarnings("removal")
    private String transaction() {
        transact("last", it -> {
            it.send(NUMBERS, null);
            it.sendOffsets(Map.of(NUMBERS, new OffsetAndMetadata(run.nextId())), new ConsumerGroupMetadata("last"));
        });
        return null;
    }

    private void transact(String transactionalId, Consumer<RecordWriter> sends) {
        RecordWriter transactor = new RecordWriter(machine, transactionalId);
        try {
            transactor.producer.initTransactions();
            transactor.begin();
            sends.accept(transactor);
            transactor.commit();
        } finally {
            transactor.close();
        }
    }

    private String commit() throws ExecutionException, InterruptedException {
        operator.commitOffset("group").get();
        return null;
    }

    private String move() throws ExecutionException, InterruptedException {
        TopicDescription topic =
            operator.admin.describeTopics(List.of(Run.NUMBERS)).allTopicNames().get().get(Run.NUMBERS);
        var replica = new TopicPartitionReplica(Run.NUMBERS, 0, topic.partitions().get(0).replicas().get(0).id());
        var found = operator.admin.describeReplicaLogDirs(List.of(replica)).all().get().get(replica);
        List<String> folders = Configuration.logFolders(machine);
        if (nextFolder == null) {
            nextFolder = folders.get(folders.get(0).equals(found.getCurrentReplicaLogDir()) ? 1 : 0);
        } else if (nextFolder.equals(found.getCurrentReplicaLogDir())) {
            return null;
        }
        if (!nextFolder.equals(found.getFutureReplicaLogDir())) {
            operator.admin.alterReplicaLogDirs(Map.of(replica, nextFolder)).all().get();
        }
        return "the replica " + replica + " does not reach " + nextFolder + ": " + found;
    }

    private String quota() throws ExecutionException, InterruptedException {
        throttled = throttled == null ? new RecordWriter(machine, null) : throttled;
        if (throttled.metric("produce-throttle-time-max") > 0) {
            throttled.close();
            return null;
        }
        operator.admin.alterClientQuotas(List.of(Arguments.quota(throttled.name, "producer_byte_rate", 1.0))).all()
            .get();
        throttled.send(NUMBERS, null);
        return throttled.name + " is not throttled at one byte a second";
    }

    private String authentication() throws ExecutionException, InterruptedException {
        Throwable error = logIn(Security.Mechanism.SCRAM, Security.PASSWORD);
        if (error != null) {
            return "a login with the right password gets " + error;
        }
        for (Security.Mechanism mechanism : Security.Mechanism.values()) {
            error = logIn(mechanism, "wrong");
            if (!(error instanceof AuthenticationException)) {
                return "a login by " + mechanism + " with a wrong password "
                    + (error == null ? "succeeds" : "gets " + error);
            }
        }
        return null;
    }

    /** Returns the error of a login, or null. */
    private Throwable logIn(Security.Mechanism mechanism, String password)
        throws ExecutionException, InterruptedException {
        String name = "admin" + run.nextId();
        if (!password.equals(Security.PASSWORD)) {
            Timeline.note(Fact.RANDOM_CALL, Subject.client(name));
        }
        Settings settings = mechanism.logIn(Configuration.ofClient(machine, name), password);
        Admin admin = Admin.create(new TreeMap<String, Object>(settings.required()));
        try {
            return errorOf(admin.describeCluster().clusterId());
        } finally {
            admin.close(Duration.ZERO);
        }
    }

    private String authorization() throws ExecutionException, InterruptedException {
        Throwable error = errorOf(operator.admin.describeTopics(List.of(Names.FORBIDDEN)).allTopicNames());
        return error instanceof AuthorizationException ? null : "a request for a forbidden topic gets " + error;
    }

    /** Creates the credential and the ACL before the faults, which they must survive. */
    static List<KafkaFuture<Void>> setUpSecurity(Admin admin) {
        return List.of(admin.alterUserScramCredentials(List.of(Arguments.credential(Security.USER))).all(),
            admin.createAcls(List.of(Arguments.denial(Names.FORBIDDEN))).all());
    }

    private static Throwable errorOf(Future<?> result) throws InterruptedException {
        try {
            result.get();
            return null;
        } catch (ExecutionException e) {
            return e.getCause();
        }
    }
}
