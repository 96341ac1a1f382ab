package kraftbed.kafka.clients;

import kraftbed.kafka.settings.Limit;
import kraftbed.kafka.settings.Times;
import kraftbed.kit.Node;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.ProducerFencedException;

/** A transactional producer. It nearly always has an open transaction, so a late request meets one. */
final class Transactor extends Actor {
    private RecordWriter writer;

    Transactor(Node machine) {
        super(machine);
    }

    static String idOf(Node machine) {
        return "transactor" + machine.id();
    }

    /** A second round ends the transaction straight after its last send. */
    @Override
    void act() {
        if (writer != null && Run.oneIn(40)) {
            reset();
        }
        if (writer != null && Limit.TRANSACTION_TIMEOUT.drawn().isPresent() && Run.oneIn(30)) {
            // The end of the transaction races with the coordinator's abort.
            int beyond = Run.below(4) - 1;
            Limit.TRANSACTION_TIME.isReachedIf(beyond >= 0);
            rest(Times.ofTransaction(machine).plus(machine.electionTimeout().multipliedBy(beyond)));
        }
        do {
            if (writer == null) {
                writer = new RecordWriter(machine, idOf(machine));
                writer.producer.initTransactions();
            } else if (Run.oneIn(3)) {
                writer.abort();
            } else if (!Run.oneIn(4)) {
                commitOrAbort();
            }
            if (writer.transaction() == null) {
                writer.begin();
            }
            for (int count = Run.oneIn(12) ? 0 : 1 + Run.below(3); count > 0; count--) {
                if (Run.oneIn(8)) {
                    writer.flush();
                }
                writer.send(run.drawPartition(), null);
            }
        } while (Run.oneIn(3));
    }

    /** As the example in the Javadoc of the producer does. After a timeout, only another commit is allowed. */
    private void commitOrAbort() {
        try {
            writer.commit();
        } catch (org.apache.kafka.common.errors.TimeoutException | ProducerFencedException | AuthenticationException
            | AuthorizationException e) {
            throw e;
        } catch (KafkaException e) {
            writer.abort();
        }
    }

    /** After the faults, it ends its last transaction, or leaves that to the coordinator. */
    @Override
    boolean goOn() {
        if (run.isEnding && writer != null) {
            if (!Run.oneIn(8)) {
                writer.commit();
            }
            reset();
        }
        return false;
    }

    @Override
    void reset() {
        if (writer != null) {
            writer.close();
            writer = null;
        }
    }
}
