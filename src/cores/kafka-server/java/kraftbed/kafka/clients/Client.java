package kraftbed.kafka.clients;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import kraftbed.kafka.causes.Names;
import kraftbed.kafka.causes.Lockout;
import kraftbed.kafka.checks.Calls;
import kraftbed.kafka.checks.Exceptions;
import kraftbed.kafka.checks.Traffic;
import kraftbed.kafka.settings.Catalog;
import kraftbed.kafka.settings.Draws;
import kraftbed.kafka.settings.ShareGroups;
import kraftbed.kit.Always;
import kraftbed.kit.Call;
import kraftbed.kit.Node;
import kraftbed.kit.Workload;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;

/** The machine of a client, and the table of its operations. Each of Kafka's clients is made at its first use. */
public final class Client {
    static final Always FINDS_BY_TIME = new Always("a search by time skips no record of that time");
    static final Always FLUSH_WAITS = new Always("a flush waits for all earlier sends");
    static final Always SHARES_ONCE = new Always("a share group gets no record again after its acknowledgement");
    static final Always DELIVERS_WITHIN_LIMIT = new Always("a share group gets no record more often than its limit");
    static final Always KEEPS_LIMITS = new Always("a client applies its limits exactly");
    static final Always HAS_ONE_OWNER = new Always("no two members of a group own a partition at once");
    static final Always FOLLOWS_POLICY = new Always("a consumer without a valid offset follows auto.offset.reset");
    static final Always FAILS_CLEANLY = new Always("a client that cannot start throws a KafkaException");
    static final Always LEAVES_NO_THREAD = new Always("a client that has failed or closed leaves no thread");
    /** More than a producer has in flight, if each is a batch. */
    private static final int RECORDS_AT_ONCE = 6;

    private final Node machine;
    private final Run run;
    private final Transactor transactor;
    private final Committer member;
    private final List<Subscriber> subscribers;
    private final Visitor visitor;
    private final Processor processor;
    private final Explorer explorer;
    private final Sharer sharer;
    private FinalCheck finalCheck;
    private RecordWriter writer;
    private Reader reader;
    private Operator operator;

    private Client(Node machine, Catalog catalog) {
        Draws.install(catalog);
        this.machine = machine;
        run = Run.of(machine);
        transactor = new Transactor(machine);
        member = new Committer(machine, Committer.READERS);
        subscribers = List.of(new Subscriber(machine, 0), new Subscriber(machine, 1));
        visitor = new Visitor(machine);
        processor = new Processor(machine);
        explorer = new Explorer(machine);
        sharer = new Sharer(machine);
        Exceptions.watchThreads();
    }

    public static Workload<Client> workload(Catalog catalog) {
        return new Workload<>(machine -> new Client(machine, catalog))
            .setUp((client, call) -> client.operator().setUp())
            .operation("produce", 24, Client::produce)
            .operation("transact", 20, (client, call) -> client.transactor.invoke())
            .operation("poll", 12, (client, call) -> client.reader().poll())
            .operation("seek", 1, (client, call) -> client.reader().seek())
            .operation("seek_by_time", 2, (client, call) -> client.reader().seekByTime())
            .operation("pause", 1, (client, call) -> client.reader().pause())
            .operation("read_in_group", 2, (client, call) -> client.member.invoke())
            .operation("process", 2, (client, call) -> client.processor.invoke())
            .operation("commit_offset", 3, (client, call) -> client.operator().commitOffset())
            .operation("change_topics", 1, (client, call) -> client.operator().changeTopics(call))
            .operation("add_partition", 1, (client, call) -> client.operator().addPartition())
            .operation("delete_records", 1, (client, call) -> client.operator().deleteRecords(call))
            .operation("change_setting", 1, (client, call) -> client.operator().changeSetting(call))
            .operation("reassign", 2, (client, call) -> client.operator().reassign(call))
            .operation("elect_leaders", 1, (client, call) -> client.operator().electLeaders())
            .operation("change_voters", 2, (client, call) -> client.operator().changeVoters(call))
            .operation("move_to_folder", 1, (client, call) -> client.operator().moveToFolder(call))
            .operation("raise_feature", 1, (client, call) -> client.operator().raiseFeature(call))
            .operation("call_admin", 4, (client, call) -> client.operator().callAnyMethods(call))
            .operation("call_clients", 3, (client, call) -> client.explorer.invoke())
            .operation("share", 2, (client, call) -> client.share())
            .operation("subscribe", 4, (client, call) -> Run.draw(client.subscribers).invoke())
            .operation("visit", 2, (client, call) -> client.visitor.invoke())
            .operation("change_promise", 2,
                (client, call) -> Mishaps.changePromise(client.machine, client.operator(), call))
            .operation("lock_out", 2, (client, call) -> Mishaps.lockOut(client.machine, call))
            .check(Client::check);
    }

    /** Waits only briefly, so that the machine's other clients get their turns. The request goes on. */
    static <T> T await(Node machine, Future<T> result)
        throws ExecutionException, InterruptedException, TimeoutException {
        try {
            return result.get(machine.electionTimeout().toMillis() / 2, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new TimeoutException("it goes on in the background");
        }
    }

    static boolean hasRetention(Node machine, TopicPartition partition) {
        return partition.topic().equals(Names.CLEANED) && !machine.isOn("compaction")
            || Run.of(machine).shortened.contains(partition.topic());
    }

    private void produce(Call call) throws ExecutionException, InterruptedException, TimeoutException {
        TopicPartition partition = run.drawPartition();
        Future<RecordMetadata> last = writer().send(partition, null);
        for (int count = Run.below(RECORDS_AT_ONCE); count > 0 && !last.isDone(); count--) {
            last = writer.send(partition, null);
        }
        call.append("the last is at offset " + await(machine, last).offset());
    }

    private void share() throws ExecutionException, InterruptedException, TimeoutException {
        if (ShareGroups.areOn(machine)) {
            sharer.invoke();
        }
    }

    private void check(Call call) throws Exception {
        run.isEnding = true;
        Lockout.end();
        Traffic.of(machine).endFaults();
        if (!run.isChecked) {
            if (ShareGroups.areOn(machine)) {
                sharer.start();
            }
            finalCheck = finalCheck == null ? new FinalCheck(machine, operator(), this::lastWriter) : finalCheck;
            finalCheck.run(call.timeout());
        }
        run.isChecked = true;
        Calls.checkOpenCalls(machine);
        if (operator != null) {
            operator.admin.close(Duration.ZERO);
        }
    }

    /** The producer that has met the faults must still work. The final check needs one that keeps all promises. */
    private RecordWriter lastWriter() {
        return writer = writer().isIdempotent ? writer : new RecordWriter(machine, null);
    }

    private RecordWriter writer() {
        if (writer != null && writer.wasLockedOut) {
            writer.close();
            writer = null;
        }
        return writer = writer == null ? new RecordWriter(machine, null) : writer;
    }

    private Reader reader() {
        return reader = reader == null ? new Reader(machine) : reader;
    }

    private Operator operator() {
        return operator = operator == null ? new Operator(machine) : operator;
    }
}
