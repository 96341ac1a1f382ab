package kraftbed;

import kraftbed.protocol.Message;

import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.feature.SupportedVersionRange;
import org.apache.kafka.common.message.BeginQuorumEpochRequestData;
import org.apache.kafka.common.message.EndQuorumEpochRequestData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.message.VoteRequestData;
import org.apache.kafka.common.message.VoteResponseData;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.raft.Endpoints;
import org.apache.kafka.raft.KafkaNetworkChannel;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.QuorumConfig;
import org.apache.kafka.raft.QuorumState;
import org.apache.kafka.raft.RaftMessage;
import org.apache.kafka.raft.RaftRequest;
import org.apache.kafka.raft.RaftResponse;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionStage;
import java.util.function.IntSupplier;

/** One KafkaRaftClient. Production runs it on a thread; here it runs while a message is answered, until it would wait. */
final class Node {
    static final long NEVER = Long.MAX_VALUE;
    static final ListenerName LISTENER = new ListenerName("PLAINTEXT");

    private final Outputs outputs;
    private final Draws random;
    private final Clock clock = new Clock();
    private final Mailbox mailbox = new Mailbox();
    private final Outgoing outgoing;
    private final Incoming incoming;
    private final KafkaNetworkChannel channel;
    private final Clients clients;
    private final Appends appends;
    private final Loader loader;
    private final Outsiders outsiders;
    private final Buffers buffers = new Buffers();
    private final Gauges gauges;
    private final RequestChecks requests;
    private final ResponseChecks responses = new ResponseChecks();
    /** The number of steps at whose end the core has waited. */
    private long idleSteps;
    private final Storage storage;
    private final KafkaRaftClient<byte[]> core;
    private final Runnable view;
    private final Runnable network;
    private final QuorumState quorum;
    private final PollCures pollCures;
    private final VoteCures voteCures;
    private final FetchCures fetchCures;
    /** Whether the core asks to be polled again and again, and a cure lets it wait. */
    private boolean isResting;
    /** The length of that wait. It doubles while nothing happens. */
    private long restMs = REST_MS_MIN;
    /** The end of the core's wait. Only a message or a wake-up of Kafka's own brings a poll before it. */
    private long waitsUntil;
    private final int logLevel;
    /** The time that an observer's thread loses after each message, and the end of that time. Otherwise polls take no time. */
    private final int pollDelayMs;
    private long delayedUntil;
    /** An observer whose thread stalls beyond its fetch timeout must find its leader again (KAFKA-19354). */
    private final Stall observerStall;
    private final Stall machineStall;
    private final boolean hasObservers;
    /** The epoch whose resignation waits until the network thread holds a response with records, or -1. */
    private int resignsIn = -1;

    Node(Start start, Outputs outputs) throws IOException {
        this.outputs = outputs;
        logLevel = LogLines.level(start);
        LogLines.enter(outputs, logLevel);
        int id = start.node;
        String name = "n" + id;
        clock.set(start.now);
        SplittableRandom seeds = new SplittableRandom(31 * start.seed + id);
        long seed = seeds.nextLong();
        // A stream of its own keeps the runs without random faults independent of these draws.
        SplittableRandom situations = new SplittableRandom(seed);
        Cures cures = new Cures(start, outputs);
        Uses uses = new Uses(start, clock, new SplittableRandom(~seed));
        Addresses addresses = new Addresses(start, cures);
        AbstractConfig settings = Settings.of(start, addresses, uses);
        QuorumConfig config = new QuorumConfig(settings);
        random = new Draws(seed, cures, config.electionTimeoutMs(), config.electionBackoffMaxMs());
        outgoing = new Outgoing(outputs, addresses, clock);
        incoming = new Incoming(this::handle, outputs, clock, LISTENER, sendDelay(start, seeds.split()), start, cures,
            uses, situations.split());
        channel = new KafkaNetworkChannel(clock, LISTENER,
            Versions.networkClient(outgoing, Node::resolve, name, config.requestTimeoutMs(), clock), config.requestTimeoutMs(), name);
        storage = new Storage(start, clock, new Random(seeds.nextLong()), outputs, cures, uses, situations.split());
        machineStall = new Stall("state machine", 8, start, clock, situations.split());
        boolean isVoter = start.voters.contains(id);
        pollDelayMs = (int) start.number("observer_poll_delay_ms", 0);
        hasObservers = !start.observers.isEmpty();
        observerStall = new Stall("observer's core", 4, start, clock, situations.split());
        // An observer of fixed voters is a broker: it cannot become a voter, has no listener for the quorum, and does not sync what it fetches.
        boolean isController = isVoter || start.mayChangeVoters() || start.isOn("controller_observers");
        Endpoints listeners = isController ? listeners(start, addresses) : Endpoints.empty();
        boolean hasFewServers = start.randomFaultsMs() > 0 && situations.nextInt(4) > 0;
        // Kafka asks only its bootstrap servers for the leader, and every node of a static list may have been removed.
        List<InetSocketAddress> bootstrap;
        if (start.mayChangeVoters())
            bootstrap = hasFewServers && start.hosts.isEmpty() && start.nodes().count() > 3 ? addresses.nextTwo(id) : addresses.bootstrap();
        else if (isVoter)
            bootstrap = List.of();
        else
            bootstrap = bootstrapServers(start, addresses, hasFewServers ? 2 : start.voters.size(), seeds.split());
        Uuid directory = start.directory == null ? new Uuid(1, id) : Uuid.fromString(start.directory);
        requests = new RequestChecks(settings, start.cluster, clock);
        core = Versions.raftClient(storage.log, OptionalInt.of(id), directory, Clients.BYTES,
            requests.watch(channel, this::epochState), mailbox.asQueue(),
            buffers, clock, clock, fetchWaitMs(start, config), isController, start.cluster,
            QuorumConfig.parseBootstrapServers(bootstrap.stream().map(Settings::text).toList()), listeners,
            new SupportedVersionRange((short) 0, (short) 1), random, config);
        if (storage.snapshots.isOn)
            Versions.cleanEvery(core, start.numberOrDrawn("clean_every_ms", seeds.nextLong(100, 2000)));
        appends = new Appends(core, config.appendLingerMs(), start, clock, uses, new EmptyBatch(core, buffers, cures), outputs);
        clients = new Clients(id, outputs, storage, appends, machineStall);
        loader = new Loader(core, storage, uses, new Stall("second listener", 8, start, clock, uses.random.split()));
        storage.snapshots.beforeInstall = clients.queue::catchUp;
        storage.tasks.beforeDeletion = () -> List.of(clients.queue, loader.queue).forEach(EventQueue::catchUp);
        core.register(clients);
        storage.voters = new Voters(core, clients);
        gauges = new Gauges(core, storage, start, clock, cures);
        var listed = QuorumConfig.parseVoterConnections(settings.getList(QuorumConfig.QUORUM_VOTERS_CONFIG));
        storage.elections.serve(core, storage.voters, random);
        Versions.initialize(core, listed, storage.elections, gauges);
        if (isController)
            storage.syncRecovered();
        outsiders = new Outsiders(core, storage.voters, gauges, clock, uses);
        quorum = Versions.quorum(core);
        pollCures = new PollCures(cures, core, storage.voters, addresses, clock);
        voteCures = new VoteCures(cures, core, storage, clock, config.retryBackoffMs());
        fetchCures = new FetchCures(cures, core, outgoing, addresses, clock, config, fetchWaitMs(start, config));
        random.isCandidate = quorum::isCandidate;
        requests.onSend = request -> {
            voteCures.onSend(request);
            fetchCures.onSend(request);
        };
        mailbox.onTaken = this::beforeHandling;
        view = new View(core, storage.elections, storage.voters, start, outputs)::tell;
        network = () -> outgoing.run(channel);
        start.logDrawn(outputs);
    }

    /** Whether a thread that peers or clients wait for has a stall. */
    boolean isStalled() {
        return incoming.isStalled() || machineStall.isOn() || observerStall.isOn();
    }

    /** Returns the time at which the node wants to be asked again. */
    long step(Message message) throws Exception {
        storage.enter();
        LogLines.enter(outputs, logLevel);
        outputs.setView(view);
        outputs.setNetwork(network);
        clock.set(message.number("now"));
        Chance.seedThread(random.nextLong());
        String type = message.text("type");
        restMs = isResting && type.equals("tick") ? Math.min(2 * restMs, REST_MS_MAX) : REST_MS_MIN;
        switch (type) {
            case "opened", "frame", "closed" -> onConnection((int) message.number("connection"), message);
            case "append" -> appends.add((int) message.number("msg_id"), message.bytes("value"));
            case "read" -> clients.read((int) message.number("msg_id"), (int) message.number("limit"));
            case "snapshot" -> storage.snapshots.take(core, storage.voters, message.number("end"),
                message.texts("values").stream().map(Base64.getDecoder()::decode).toList());
            case "end_no_ops" -> appends.endNoOps();
            case "resign" -> resign();
            case "shutdown" -> core.shutdown(SHUTDOWN_MS);
            default -> { }
        }
        incoming.sendDue();
        storage.tasks.runDue();
        clients.queue.runDue();
        appends.runDue();
        loader.runDue();
        long logEnd = core.logEndOffset();
        run();
        if (quorum.isFollower() && core.logEndOffset() > logEnd)
            incoming.onAppendAsFollower();
        if (resignsIn >= 0 && !incoming.isStalledIdle()) {
            core.resign(resignsIn);
            resignsIn = -1;
            run();
        }
        storage.voters.answerUpgrades();
        if (core.isRunning() && mailbox.isUndisturbed() && !outputs.hasSynced())
            checkIdle();
        if (core.isRunning())
            return Clock.toSimulator(deadline());
        outputs.setView(Outputs.NO_VIEW);
        core.close();
        storage.close();
        gauges.onClosed();
        if (!Contract.isBroken())
            outputs.tell("stopped");
        return NEVER;
    }

    /** A core that waits has no work left, so its results must be up to date. */
    private void checkIdle() {
        if (clients.queue.isEmpty())
            clients.checks.onIdle(core, quorum);
        loader.onIdle(quorum);
        responses.onIdle(core, quorum, clock.milliseconds());
        if (quorum.isLeader() && quorum.epoch() == appends.epoch())
            appends.onIdle(waitsUntil);
        if (!quorum.isLeader() && storage.snapshots.writers() == 0)
            buffers.checkReleased();
        if (idleSteps++ % STEPS_PER_SAMPLE != 0)
            return;
        gauges.onIdle(quorum, responses);
        boolean isDownloading = quorum.isFollower() && quorum.followerStateOrThrow().fetchingSnapshot().isPresent();
        storage.checks.onIdle(isDownloading ? 1 : 0);
        if (!storage.tasks.hasDeletions())
            storage.checks.onDeletionsDone();
    }

    private void beforeHandling(RaftMessage message) {
        ApiMessage data = message.data();
        if (data instanceof VoteRequestData vote)
            voteCures.onRequest(vote);
        else if (data instanceof EndQuorumEpochRequestData end)
            voteCures.onResignation(end);
        else if (data instanceof BeginQuorumEpochRequestData begin)
            fetchCures.onAnnouncement(begin, () -> requests.awaitsFetch(epochState()));
        if (!(message instanceof RaftResponse.Inbound response) || !requests.awaits(response, epochState()))
            return;
        if (data instanceof VoteResponseData vote)
            voteCures.onResponse(response.source().id(), vote);
        else
            fetchCures.onResponse(response.source(), data);
    }

    private Object epochState() {
        return Versions.field(quorum, "state");
    }

    /**
     * An observer is not told of a resignation, and the next leader is elected within its request timeout. So a response to it is most
     * likely to be sent after a truncation if it is made just before a resignation (KAFKA-18723).
     */
    private void resign() {
        if (hasObservers && clients.epoch() >= 0 && incoming.tryStall())
            resignsIn = clients.epoch();
        else
            clients.resign(core);
    }

    /** Connections that the node has opened have negative numbers. */
    private void onConnection(int connection, Message message) throws IOException {
        boolean isOutgoing = connection < 0;
        switch (message.text("type")) {
            case "opened" -> {
                if (isOutgoing)
                    outgoing.onOpened(connection);
                else
                    incoming.onOpened(connection);
            }
            case "closed" -> {
                if (isOutgoing)
                    outgoing.onClosed(connection);
                else
                    incoming.onClosed(connection);
            }
            default -> {
                ByteBuffer frame = ByteBuffer.wrap(message.bytes("bytes"));
                if (isOutgoing)
                    outgoing.onFrame(connection, frame);
                else
                    incoming.onFrame(connection, frame);
            }
        }
    }

    private CompletionStage<ApiMessage> handle(RaftRequest.Inbound request) {
        if (request.data() instanceof UpdateFeaturesRequestData upgrade)
            return storage.voters.upgrade(upgrade);
        outsiders.onRequest(request);
        responses.onRequest(request.data());
        return pollCures.handle(request).thenApply(response -> {
            outsiders.onResponse(request, response);
            responses.onResponse(request.data(), response);
            return response;
        });
    }

    /** After a sync, the next poll is due at once: it has the time at which the disk is done. */
    private long deadline() {
        if (delayedUntil > clock.milliseconds())
            return delayedUntil;
        if (outputs.hasSynced())
            return clock.milliseconds() + 1;
        long nextPoll = isResting ? clock.milliseconds() + restMs : Math.max(clock.milliseconds(), waitsUntil);
        long ofCore = Math.min(nextPoll, clock.nextExpiry());
        long ofThreads = Math.min(Math.min(storage.tasks.deadline(), appends.deadline()),
            Math.min(clients.queue.deadline(), loader.queue.deadline()));
        return Math.min(Math.min(ofCore, ofThreads), Math.min(outgoing.deadline(), incoming.deadline()));
    }

    /**
     * A poll of the core acts on its state and then takes a message, on which the next poll acts. So the last one finds no message, or has
     * waited for the disk.
     */
    private void run() {
        int idlePolls = 0;
        do {
            outgoing.run(channel);
            if (delayedUntil > clock.milliseconds() || mailbox.isUndisturbed() && waitsUntil > clock.milliseconds())
                return;
            pollCures.beforePoll();
            voteCures.beforePoll();
            fetchCures.beforePoll();
            mailbox.beforePoll();
            try {
                core.poll();
            } catch (RuntimeException fault) {
                if (!pollCures.survives(fault, mailbox))
                    throw fault;
            }
            requests.afterPoll(mailbox.lastMessage());
            if (!mailbox.isWaiting() && !quorum.isVoter())
                delayedUntil = quorum.isFollower() && observerStall.delaysWork() ? observerStall.end() : clock.milliseconds() + pollDelayMs;
            waitsUntil = outputs.hasSynced() ? 0 : clock.milliseconds() + mailbox.patience();
            idlePolls = mailbox.isWaiting() ? idlePolls + 1 : 0;
            isResting = mailbox.patience() <= 0 && (isResting || idlePolls >= IDLE_POLLS_MAX) && pollCures.endsSpin();
        } while (core.isRunning() && !outputs.hasSynced() && !Contract.isBroken()
            && (!mailbox.isWaiting() || outgoing.isDue() || mailbox.patience() <= 0 && !isResting && idlePolls < IDLE_POLLS_MAX));
    }

    /**
     * A server has no setting for the wait of a Fetch; only Kafka's tests can choose it. Scenarios with short timeouts need a shorter one,
     * because a Fetch that waits longer than its request may take is never answered in time.
     */
    private static int fetchWaitMs(Start start, QuorumConfig config) {
        if (start.isOn("real_fetch_wait"))
            return Settings.REAL_FETCH_WAIT_MS;
        return Math.min((int) start.number("fetch_max_wait_ms", Settings.REAL_FETCH_WAIT_MS), config.requestTimeoutMs() * 3 / 4);
    }

    /**
     * The controller.quorum.bootstrap.servers of an observer: some of the voters, so that the leader may be missing, but
     * two, because one may stay away. Without any, Kafka takes all voters.
     */
    private static List<InetSocketAddress> bootstrapServers(Start start, Addresses addresses, int most, SplittableRandom random) {
        List<Integer> voters = new ArrayList<>(start.voters);
        Collections.shuffle(voters, new Random(random.nextLong()));
        int drawn = random.nextBoolean() ? 0 : Math.max(2, 1 + random.nextInt(voters.size()));
        if (most < voters.size())
            drawn = most;
        int count = (int) start.numberOrDrawn("bootstrap_servers", drawn);
        return voters.stream().limit(count).map(addresses::of).toList();
    }

    /** Half of the responses with records are sent at once. */
    private static IntSupplier sendDelay(Start start, SplittableRandom random) {
        int longestMs = (int) start.number("send_delay_ms", 0);
        return () -> longestMs > 0 && random.nextBoolean() ? 1 + random.nextInt(longestMs) : 0;
    }

    /** The operator names only the first listener of a voter, so a node with two must update its entry. */
    private static Endpoints listeners(Start start, Addresses addresses) {
        int drawn = start.mayChangeVoters() && start.directory.hashCode() % 4 == 0 ? 2 : 1;
        Map<ListenerName, InetSocketAddress> all = new HashMap<>(Map.of(LISTENER, addresses.advertised(Addresses.PORT)));
        if (start.numberOrDrawn("listeners", drawn) > 1)
            all.put(new ListenerName("CLIENTS"), addresses.advertised(9093));
        return Endpoints.fromInetSocketAddresses(all);
    }

    /** Gives a name any address, so that Kafka asks no name server. The simulator is told the name. */
    private static InetAddress[] resolve(String host) throws UnknownHostException {
        return new InetAddress[] {InetAddress.getByAddress(host, new byte[] {10, 0, 0, 1})};
    }

    /** How long Kafka's RaftManager lets a leader wait for its successor. */
    private static final int SHUTDOWN_MS = 5000;
    /** After so many polls in which it neither acts nor waits, the core is spinning. */
    private static final int IDLE_POLLS_MAX = 10;
    /** Metrics and files are slow to read, and their mistakes last. */
    private static final int STEPS_PER_SAMPLE = 16;
    private static final int REST_MS_MIN = 10;
    private static final int REST_MS_MAX = 80;
}
