package kraftbed.application;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * A step of an application, which a {@link Story} may tell.
 *
 * @param process the instance that acts, or that a dependency serves; otherwise null
 */
record Event(int number, Instance process, long millis, Fact fact) {
    sealed interface Fact {
        /** The values that a dependency has got or given. */
        default List<String> texts() {
            return List.of();
        }
    }

    /** Kafka has stored a record of the test's input. */
    record Input(TopicPartition partition, long offset) implements Fact { }

    /** A poll has returned the records with these offsets. */
    record Read(TopicPartition partition, long first, long last) implements Fact { }

    record Commit(String group, Map<TopicPartition, Long> offsets) implements Fact { }

    /** A member of a share group accepts, releases or rejects the records with these offsets. */
    record Acknowledgement(String group, TopicPartition partition, long first, long last) implements Fact { }

    record Send(ConsumerRecord<byte[], byte[]> record) implements Fact { }

    record Write(String database, List<Database.Row> rows) implements Fact { }

    /** The response to the sends or the commit with these numbers. */
    record Response(List<Integer> requests) implements Fact { }

    record TransactionEnd() implements Fact { }

    record Assignment(Set<TopicPartition> partitions) implements Fact { }

    /** An HTTP service has answered a request with these values. */
    record Served(List<String> texts) implements Fact { }

    /**
     * PostgreSQL has answered a statement, or lets it wait. The end of a transaction has the texts of its statements.
     *
     * @param transaction the same object for all its events; null for a statement that commits by itself
     */
    record Sql(Kind kind, String table, List<String> texts, Object transaction) implements Fact {
        /** A {@code READ} has found rows. An {@code UNDO} has the texts of the statements whose writes it undoes. */
        enum Kind { READ, WRITE, OTHER, WAIT, ERROR, UNDO, COMMIT, ROLLBACK }
    }

    /** The start, an exception or the exit of a dependency. */
    record OfDependency() implements Fact { }

    record Start() implements Fact { }

    /** An exception, or the exit of the process. */
    record Trouble() implements Fact { }
}
