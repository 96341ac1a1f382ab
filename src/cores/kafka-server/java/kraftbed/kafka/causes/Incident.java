package kraftbed.kafka.causes;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftbed.kafka.findings.Thrown;
import kraftbed.kafka.settings.Configuration;
import kraftbed.kit.Node;
import kraftbed.kit.Subject;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** An error, or the breach of a check, that the calling machine has seen. */
public final class Incident {
    /** The protocol starts at most so many machines for clients. */
    private static final int CLIENT_MACHINES_MAX = 8;

    final Site site;
    /** The type of a request, a client's method, or the method of Kafka that has thrown. */
    final String place;
    /** The name of an exception's class without "Exception", because releases have different classes. */
    final String error;
    final Scope scope;
    final long beganMs;
    final Node node = Node.current();
    long lastSeriesMs;
    /** Kafka's methods on the exception's stack, the innermost first. */
    List<String> stack = List.of();
    /** Of a response. */
    ApiMessage request;
    /** Of a call. */
    long timeoutMs = Long.MAX_VALUE;

    public enum Site { RESPONSE, CALL, LOG, DEATH_OF_THREAD, CHECK }

    Incident(Site site, String place, String error, Scope scope, long beganMs) {
        this.site = site;
        this.place = place;
        this.error = error;
        this.scope = scope;
        this.beganMs = beganMs;
    }

    public static Incident ofResponse(ApiMessage request, Errors error, Scope scope, long beganMs) {
        String type = ApiKeys.forId(request.apiKey()).name;
        Incident incident = new Incident(Site.RESPONSE, type, nameOf(error.exception()), scope, beganMs);
        incident.request = request;
        return incident;
    }

    public static Incident ofSilence(ApiKeys type, Scope scope, long beganMs) {
        return new Incident(Site.CHECK, type.name, Exemption.UNANSWERED_REQUEST.name(), scope, beganMs);
    }

    /** The method has the form {@code Producer.send}. */
    public static Incident ofCall(String method, Throwable thrown, Scope scope, long beganMs, Duration timeout) {
        Incident incident = new Incident(Site.CALL, method, nameOf(thrown), scope, beganMs);
        incident.stack = Thrown.methodsOf(thrown);
        incident.timeoutMs = timeout.toMillis();
        return incident;
    }

    /** An exception that is logged, or that ends a thread. */
    public static Incident ofThread(Site site, Throwable thrown) {
        Incident incident = new Incident(site, Thrown.placeOf(thrown), nameOf(thrown), Scope.NONE, Timeline.nowMs());
        incident.stack = Thrown.methodsOf(thrown);
        return incident;
    }

    /** Also enters the incident in the timeline, because one error is the cause of others. */
    public boolean isAllowed() {
        lastSeriesMs = Timeline.addToSeries(List.of(node.id(), place, error, scope));
        boolean isAllowed = Allowances.of(this).anyMatch(it -> it.allows(this));
        if (site == Site.RESPONSE) {
            Timeline.note(Fact.ERROR, error, scope);
            Timeline.note(Fact.REFUSED_REQUEST, place, scope);
        } else if (site == Site.CALL) {
            Timeline.note(Fact.FAILED_CALL, error, scope);
        }
        return isAllowed;
    }

    /** A sentence with the causes that would have allowed this incident. */
    public String missingCauses() {
        List<String> causes = Allowances.of(this).filter(it -> it.finding() == null)
            .flatMap(it -> it.causes().stream()).map(Cause::words).distinct().toList();
        return causes.isEmpty() ? "No cause allows this error here"
            : "At this time, the run has none of this error's causes: " + String.join("; ", causes);
    }

    /** A logged exception names no subject, so the causes of any subject count. */
    boolean concerns(Subject subject, Function<Scope, Subject> part) {
        return site == Site.LOG || site == Site.DEATH_OF_THREAD || subject.equals(part.apply(scope));
    }

    /** An incident without a topic, a group and a transactional id concerns all partitions. */
    boolean concernsPartition(Subject partition) {
        String name = partition.toString();
        boolean isOfTopic = name.substring(0, name.lastIndexOf('-')).equals(scope.topic());
        List<TopicPartition> coordinators = coordinatorPartitions();
        return scope.topic() == null && coordinators.isEmpty()
            || isOfTopic && (scope.index() == null || name.endsWith("-" + scope.index()))
            || coordinators.stream().anyMatch(it -> it.toString().equals(name));
    }

    boolean hasShareGroup() {
        return scope.group() != null && List.of(Names.SHARERS, Names.SPARE_SHARERS).contains(scope.group().name());
    }

    /** The partitions that store the state of the incident's group and transactional id. */
    List<TopicPartition> coordinatorPartitions() {
        List<TopicPartition> all = new ArrayList<>();
        if (scope.group() != null) {
            all.add(Configuration.partitionFor(node, Topic.GROUP_METADATA_TOPIC_NAME, scope.group().name()));
        }
        if (scope.transactionalId() != null) {
            Object id = scope.transactionalId().name();
            all.add(Configuration.partitionFor(node, Topic.TRANSACTION_STATE_TOPIC_NAME, id));
        }
        if (scope.partition() != null && hasShareGroup()) {
            String key = scope.group() + ":" + Leaders.idOf(scope.topic()) + ":" + scope.index();
            all.add(Configuration.partitionFor(node, Names.SHARE_STATE, key));
        }
        return all;
    }

    /**
     * The machines whose faults can cause this incident. A plain request for one partition needs the replicas and the
     * controllers. Groups and transactions need all servers, and wait for other clients.
     */
    Stream<Integer> machines() {
        Integer own = Timeline.machineOf(scope.client());
        int servers = node.voters().size() + node.observers().size();
        if (own == null || scope.group() != null || scope.transactionalId() != null) {
            return IntStream.range(0, servers + CLIENT_MACHINES_MAX).boxed();
        }
        List<Integer> replicas = scope.partition() == null ? List.of() : Leaders.replicasOf(scope.partition());
        return Stream.of(List.of(own, node.id()), node.voters(), replicas.isEmpty() ? node.observers() : replicas)
            .flatMap(List::stream);
    }

    private static String nameOf(Throwable thrown) {
        return thrown.getClass().getSimpleName().replace("Exception", "");
    }
}
