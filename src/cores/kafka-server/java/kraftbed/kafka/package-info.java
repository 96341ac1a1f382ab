/**
 * Starts Kafka's servers, with the adapter's plug-ins and logger. Each package uses only those behind it in this
 * list: this one, {@code clients}, {@code checks}, {@code causes}, {@code findings}, {@code settings}, {@code events},
 * and the packages of {@code src/kits/kafka-common}.
 */
package kraftbed.kafka;
