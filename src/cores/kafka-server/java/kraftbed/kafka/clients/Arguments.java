package kraftbed.kafka.clients;

import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Proxy;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import kraftbed.kafka.causes.Names;
import kraftbed.kafka.settings.Configuration;
import kraftbed.kafka.settings.Security;
import kraftbed.kafka.settings.Settings;
import kraftbed.kit.Node;
import org.apache.kafka.clients.admin.AbortTransactionSpec;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.metrics.KafkaMetric;
import org.apache.kafka.common.metrics.Measurable;
import org.apache.kafka.common.metrics.MetricConfig;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.utils.Time;

/**
 * Draws the arguments for any method of Kafka's clients by their types, so a new method needs no new code. A method
 * that changes the cluster gets the topic or the group {@link Names#SPARE}, whose contents no check expects.
 */
final class Arguments {
    private static final int NO_BROKER = 99;
    private static final int OFFSET_MAX = 10;

    private final Node machine;
    private final Run run;
    private final Method method;
    private final boolean onlyReads;
    private final TopicPartition partition;
    private boolean hasName;

    /** A parameter has a type for which this class has no values. */
    static final class UnknownType extends Exception {
        private static final long serialVersionUID = 1;
    }

    /** The partitions are those that a consumer has, if any. */
    Arguments(Node machine, Method method, List<TopicPartition> assigned) {
        this.machine = machine;
        this.method = method;
        run = Run.of(machine);
        onlyReads = method.getDeclaringClass() == Consumer.class || method.getName().matches("(describe|list).*");
        partition = !assigned.isEmpty() ? Run.draw(assigned)
            : onlyReads && !Run.oneIn(4) ? Run.draw(run.partitionsOf(Run.NUMBERS)) : new TopicPartition(Names.SPARE, 0);
    }

    Object[] draw() throws UnknownType {
        List<Object> all = new ArrayList<>();
        for (Type type : method.getGenericParameterTypes()) {
            all.add(of(type));
        }
        return all.toArray();
    }

    private Object of(Type type) throws UnknownType {
        Class<?> raw = (Class<?>) (type instanceof ParameterizedType generic ? generic.getRawType() : type);
        Type[] inner = type instanceof ParameterizedType generic ? generic.getActualTypeArguments() : null;
        return switch (raw.getSimpleName()) {
            case "Collection", "List" -> List.of(of(inner[0]));
            case "Set" -> Set.of(of(inner[0]));
            case "Optional" -> Optional.of(of(inner[0]));
            case "Map" -> Map.of(of(inner[0]), of(inner[1]));
            case "String" -> name();
            case "int", "Integer" -> onlyReads ? broker() : NO_BROKER;
            case "long", "Long" -> (long) Run.below(OFFSET_MAX);
            case "byte[]" -> run.token;
            case "Duration" -> machine.electionTimeout().multipliedBy(Run.below(3)).dividedBy(2);
            case "Pattern" -> Pattern.compile(partition.topic());
            case "TopicPartition" -> partition;
            case "OffsetAndMetadata" -> new OffsetAndMetadata(Run.below(OFFSET_MAX));
            case "ProducerRecord" -> new ProducerRecord<>(Names.SPARE, "" + Run.below(OFFSET_MAX), "spare");
            case "KafkaMetric" -> new KafkaMetric(new Object(), new MetricName("spare", "application", "", Map.of()),
                (Measurable) (config, now) -> 1, new MetricConfig(), Time.SYSTEM);
            default -> ofAdmin(raw);
        };
    }

    private Object ofAdmin(Class<?> type) throws UnknownType {
        return switch (type.getSimpleName()) {
            case "NewTopic" -> Topics.create(machine, Names.SPARE, 1, new Settings());
            case "NewPartitions" -> NewPartitions.increaseTo(2);
            case "TopicCollection" -> TopicCollection.ofTopicNames(List.of(partition.topic()));
            case "TopicPartitionReplica" ->
                new TopicPartitionReplica(partition.topic(), partition.partition(), broker());
            case "ConfigResource" -> new ConfigResource(ConfigResource.Type.TOPIC, partition.topic());
            case "RecordsToDelete" -> RecordsToDelete.beforeOffset(Run.below(OFFSET_MAX) - 1);
            case "OffsetSpec" -> Run.draw(List.of(OffsetSpec.earliest(), OffsetSpec.latest(), OffsetSpec.maxTimestamp(),
                OffsetSpec.earliestLocal(), OffsetSpec.latestTiered(), OffsetSpec.forTimestamp(0)));
            case "AbortTransactionSpec" -> new AbortTransactionSpec(partition, Integer.MAX_VALUE, (short) 0, 0);
            case "AclBinding" -> denial(Names.SPARE + Run.below(2));
            case "AclBindingFilter" -> denial(Names.SPARE + Run.below(2)).toFilter();
            case "ClientQuotaFilter" -> ClientQuotaFilter.all();
            case "ClientQuotaAlteration" -> quota(Names.SPARE, "request_percentage", Run.oneIn(2) ? null : 50.0);
            case "UserScramCredentialAlteration" -> Run.oneIn(2) ? credential(Names.SPARE)
                : new UserScramCredentialDeletion(Names.SPARE, ScramMechanism.SCRAM_SHA_256);
            default -> ofAnyClass(type);
        };
    }

    /** A constant of an enum, a listener that does nothing, or options with their defaults. */
    private Object ofAnyClass(Class<?> type) throws UnknownType {
        if (type.isEnum()) {
            return Run.draw(List.of(type.getEnumConstants()));
        } else if (type.isInterface()) {
            return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type},
                (proxy, called, given) -> called.getDeclaringClass() == Object.class ? called.invoke(type, given)
                : null);
        }
        try {
            return type.getName().endsWith("Pattern") ? type.getConstructor(String.class).newInstance(partition.topic())
                : type.getConstructor().newInstance();
        } catch (ReflectiveOperationException e) {
            throw new UnknownType();
        }
    }

    /** The name of the method says what its first text names. Further texts are topics. */
    private String name() {
        String subject = hasName ? "" : method.getName();
        hasName = true;
        if (subject.contains("ShareGroup")) {
            return onlyReads ? Names.SHARERS : Names.SPARE_SHARERS;
        } else if (subject.contains("Group")) {
            return onlyReads ? Run.draw(List.of(Committer.READERS, Processor.GROUP, Names.SUBSCRIBERS, Names.SPARE))
                : Names.SPARE;
        } else if (subject.matches(".*(Transaction|Producers).*")) {
            return Transactor.idOf(machine);
        }
        return subject.contains("LogDirs") ? Run.draw(Configuration.logFolders(machine)) : partition.topic();
    }

    private int broker() {
        return Run.draw(Configuration.brokers(machine));
    }

    static AclBinding denial(String topic) {
        return new AclBinding(new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL),
            new AccessControlEntry("User:" + Security.USER, "*", AclOperation.ALL, AclPermissionType.DENY));
    }

    /** A null stands for all clients, and for no limit. */
    static ClientQuotaAlteration quota(String client, String name, Double limit) {
        var entity = new ClientQuotaEntity(Collections.singletonMap(ClientQuotaEntity.CLIENT_ID, client));
        return new ClientQuotaAlteration(entity, List.of(new ClientQuotaAlteration.Op(name, limit)));
    }

    static UserScramCredentialAlteration credential(String user) {
        var leastCost = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096);
        return new UserScramCredentialUpsertion(user, leastCost, Security.PASSWORD);
    }
}
