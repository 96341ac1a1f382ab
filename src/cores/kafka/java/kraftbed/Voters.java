package kraftbed;

import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.message.UpdateFeaturesResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.errors.NotLeaderException;
import org.apache.kafka.raft.internals.KRaftControlRecordStateMachine;
import org.apache.kafka.server.common.KRaftVersion;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/** The voters that the core has read from its log, and the controller's part in the upgrade of kraft.version. */
final class Voters {
    /** A voter of a static list has no directory. */
    record Key(int id, String directory) { }

    /** An UpdateFeatures that the leader of this epoch has accepted. */
    private record Upgrade(int epoch, CompletableFuture<ApiMessage> response) { }

    private final KafkaRaftClient<?> core;
    private final Clients clients;
    private final List<Upgrade> upgrades = new ArrayList<>();
    private KRaftControlRecordStateMachine history;
    /** The set from which the keys were taken. */
    private Object set;
    private List<Key> keys;

    Voters(KafkaRaftClient<?> core, Clients clients) {
        this.core = core;
        this.clients = clients;
    }

    /** Ascending. */
    List<Key> keys() {
        var last = history().lastVoterSet();
        if (last != set) {
            set = last;
            keys = keysOf(last);
        }
        return keys;
    }

    int kraftVersion() {
        return history().lastKraftVersion().featureLevel();
    }

    boolean have(int id) {
        return keys().stream().anyMatch(key -> key.id == id);
    }

    boolean areOnly(int id) {
        return keys().size() == 1 && have(id);
    }

    /** Whether they are from the log or a snapshot, and not from the static list. */
    boolean areRecorded() {
        return ((OptionalLong) Versions.invoke(history(), "lastVoterSetOffset")).isPresent();
    }

    boolean areCommitted() {
        return core.highWatermark().orElse(-1) > lastOffset();
    }

    /** Whether an uncommitted record at this offset or a later one removes this voter. */
    boolean areRemoving(Key voter, long from) {
        return lastOffset() >= from && !areCommitted() && !have(voter.id)
            && setAt(lastOffset() - 1).filter(former -> keysOf(former).contains(voter)).isPresent();
    }

    /** Makes the core read its log again from this offset on, or its last snapshot if that is -1. */
    void rewind(long offset) {
        Versions.setField(history(), "nextOffset", Math.min(offset, firstUnread()));
    }

    /** The offset from which the core looks for voter records. */
    long firstUnread() {
        return (long) Versions.field(history(), "nextOffset");
    }

    /** Tells the core that its log was truncated to this offset. */
    void forgetFrom(long end) {
        history().truncateNewEntries(end);
    }

    /** Makes the core read its snapshot and log again. Changes nothing if it has no voter record before or after. */
    boolean tryReadAgain() {
        long unread = firstUnread();
        boolean wereRecorded = areRecorded();
        rewind(-1);
        Versions.invoke(history(), "updateState");
        if (wereRecorded || areRecorded())
            return true;
        Versions.setField(history(), "nextOffset", unread);
        return false;
    }

    /** Whether a voter record at this offset, which may be uncommitted, follows recorded voters. */
    boolean mayChangeAt(long offset) {
        return lastOffset() >= offset && core.highWatermark().orElse(-1) <= offset && setAt(offset - 1).isPresent();
    }

    boolean areKnownOnlyFrom(long offset) {
        return setAt(offset - 1).isEmpty() && setAt(offset).isPresent();
    }

    /** Whether the core would send UpdateRaftVoter with this entry. */
    boolean lack(Object entry) {
        return kraftVersion() > 0 && (boolean) Versions.invoke(history().lastVoterSet(), "voterNodeNeedsUpdate", entry);
    }

    /** Passes kraft.version on to the core, as a controller does, but answers only after the commit. */
    CompletableFuture<ApiMessage> upgrade(UpdateFeaturesRequestData request) {
        var update = request.featureUpdates().find(KRaftVersion.FEATURE_NAME);
        if (clients.epoch() < 0)
            return answered(Errors.NOT_CONTROLLER, null);
        if (update == null || update.maxVersionLevel() != 1 || !Versions.HAS_UPGRADE)
            return answered(Errors.INVALID_UPDATE_VERSION, "only kraft.version 1 can be set, since Kafka 4.1");
        KRaftVersion before = core.kraftVersion();
        try {
            Versions.invoke(core, "upgradeKRaftVersion", clients.epoch(), KRaftVersion.KRAFT_VERSION_1,
                    request.validateOnly());
        } catch (NotLeaderException deposed) {
            return answered(Errors.NOT_CONTROLLER, null);
        } catch (ApiException refusal) {
            return answered(Errors.forException(refusal), refusal.getMessage());
        }
        Contract.checkEqual("kraftVersion shows an upgrade at once, and no dry run", core.kraftVersion(),
            request.validateOnly() ? before : KRaftVersion.KRAFT_VERSION_1);
        if (request.validateOnly())
            return answered(Errors.NONE, null);
        upgrades.add(new Upgrade(clients.epoch(), new CompletableFuture<>()));
        return upgrades.get(upgrades.size() - 1).response;
    }

    /** Answers the upgrades that are committed, and those of an epoch that is over. */
    void answerUpgrades() {
        while (!upgrades.isEmpty()) {
            boolean isDeposed = upgrades.get(0).epoch != clients.epoch();
            if (!isDeposed && history().kraftVersionAtOffset(clients.end() - 1).featureLevel() == 0)
                return;
            upgrades.remove(0).response.complete(response(isDeposed ? Errors.NOT_CONTROLLER : Errors.NONE, null));
        }
    }

    /** The core creates it in its initialization, during which a single voter already commits. */
    private KRaftControlRecordStateMachine history() {
        if (history == null)
            history = (KRaftControlRecordStateMachine) Versions.field(core, "partitionState");
        return history;
    }

    private long lastOffset() {
        return ((OptionalLong) Versions.invoke(history(), "lastVoterSetOffset")).orElse(-1);
    }

    private Optional<?> setAt(long offset) {
        return (Optional<?>) Versions.invoke(history(), "voterSetAtOffset", offset);
    }

    /** The package of VoterSet depends on the version, so the cast does not name the class. */
    private List<Key> keysOf(Object voterSet) {
        return history().lastVoterSet().getClass().cast(voterSet).voterKeys().stream()
            .map(key -> new Key(key.id(), key.directoryId().map(Uuid::toString).orElse(null)))
            .sorted(Comparator.comparingInt(Key::id)).toList();
    }

    private static CompletableFuture<ApiMessage> answered(Errors error, String text) {
        return CompletableFuture.completedFuture(response(error, text));
    }

    private static ApiMessage response(Errors error, String text) {
        return new UpdateFeaturesResponseData().setErrorCode(error.code()).setErrorMessage(text);
    }
}
