package kraftbed.application;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import kraftbed.kafka.common.release.Internals;
import kraftbed.kafka.common.release.Release;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.RetriableException;

/** Configures the application's share groups, as an operator would. Their settings are on the brokers. */
public final class ShareGroups {
    /** Kafka's default. The short lock of the faults would let a slow application get each record many times. */
    private static final ConfigEntry LONG_LOCK = new ConfigEntry("share.record.lock.duration.ms", "30000");
    /** By default, a group skips the records that were written before the group has stored its first state. */
    private static final ConfigEntry FROM_START = new ConfigEntry("share.auto.offset.reset", "earliest");

    private ShareGroups() { }

    @Around(value = "org.apache.kafka.clients.consumer.internals.ShareConsumerImpl.subscribe", isOptional = true)
    public static Object subscribe(Invocation call) throws Throwable {
        if (Instance.current() instanceof Instance instance
            && Internals.valueOf(call.receiver(), "groupId") instanceof String group) {
            while (!Run.current().shareGroups.contains(group)) {
                try (Admin admin = Admin.create(Map.of("bootstrap.servers", instance.bed.bootstrapServers()))) {
                    requireSupport(admin, group);
                    setUnlessChosen(admin, group, FROM_START);
                    Run.current().shareGroups.add(group);
                } catch (ExecutionException e) {
                    if (!(e.getCause() instanceof RetriableException)) {
                        throw e.getCause();
                    }
                }
            }
        }
        return call.proceed();
    }

    static void lengthenLocks(Admin admin) throws ExecutionException, InterruptedException {
        for (String group : List.copyOf(Run.current().shareGroups)) {
            setUnlessChosen(admin, group, LONG_LOCK);
        }
    }

    private static void requireSupport(Admin admin, String group) throws ExecutionException, InterruptedException {
        var level = admin.describeFeatures().featureMetadata().get().finalizedFeatures().get("share.version");
        String lack = !Release.isAtLeast(4, 1) ? "kafka-clients " + Release.VERSION + "; expected 4.1 or later"
            : level != null && level.maxVersionLevel() > 0 ? null
            : "brokers without share groups; expected 4.2.0 or later as `kafka` of @KraftbedTest";
        if (lack != null) {
            new Failure("the test's Kafka has share groups", "the share group " + group + " has found " + lack,
                List.of()).report();
        }
    }

    /** A value that the application has set stays. */
    private static void setUnlessChosen(Admin admin, String group, ConfigEntry setting)
        throws ExecutionException, InterruptedException {
        var resource = new ConfigResource(ConfigResource.Type.valueOf("GROUP"), group);
        ConfigEntry present = admin.describeConfigs(List.of(resource)).all().get().get(resource).get(setting.name());
        if (present == null || !present.source().name().equals("DYNAMIC_GROUP_CONFIG")) {
            var change = new AlterConfigOp(setting, AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(Map.of(resource, List.of(change))).all().get();
        }
    }
}
