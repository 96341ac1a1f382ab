package kraftbed.kafka.settings;

import kafka.server.KafkaConfig;
import kraftbed.kit.Checklist;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.storage.internals.log.LogConfig;

/** A part of Kafka that declares settings. */
public enum Part {
    SERVER, TOPIC, PRODUCER, CONSUMER, ADMIN;

    ConfigDef definition() {
        return switch (this) {
            case SERVER -> KafkaConfig.configDef();
            case TOPIC -> LogConfig.configDefCopy();
            case PRODUCER -> ProducerConfig.configDef();
            case CONSUMER -> ConsumerConfig.configDef();
            case ADMIN -> AdminClientConfig.configDef();
        };
    }

    public Object defaultOf(String setting) {
        return definition().configKeys().get(setting).defaultValue;
    }

    /** A setting counts as used when a run gives it a value. */
    Checklist checklist() {
        return new Checklist(name().toLowerCase() + " settings");
    }
}
