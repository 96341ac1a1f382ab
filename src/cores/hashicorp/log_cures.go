// The cures of the log, of snapshots, and of the voters that both hold. cures.go says what a cure is.

package main

import (
	"errors"
	"io"
	"slices"
	"sync/atomic"

	"github.com/hashicorp/raft"
	"kraftbed/kit"
)

// finishTornBootstrap stores the first entry, after a crash between the two writes of BootstrapCluster.
func (s *store) finishTornBootstrap(first raft.Configuration) {
	const bootstrapTerm = 1
	if s.values.Term == bootstrapTerm && s.end() == 0 && s.cures(finishBootstrap, "start without its first voters") {
		members := raft.EncodeConfiguration(first)
		check(s.StoreLog(&raft.Log{Index: 1, Term: bootstrapTerm, Type: raft.LogConfiguration, Data: members}))
	}
}

// takeReplayedVoters gives the library the last configuration among the entries that NewRaft has replayed.
func (s *server) takeReplayedVoters() {
	committedIndex := field[uint64](s.raft, "configurations", "committedIndex")
	for index := s.raft.CommitIndex(); index > max(*committedIndex, s.store.newestSnapshot().Index); index-- {
		if index == s.configurationIndex() {
			return
		}
		entry := s.store.logs[index]
		if entry.Type == raft.LogConfiguration && s.store.cures(readReplayedVoters, "start without a committed configuration") {
			skipped := raft.DecodeConfiguration(entry.Data)
			*field[raft.Configuration](s.raft, "configurations", "committed"), *committedIndex = skipped, index
			if s.configurationIndex() < index {
				s.setConfiguration(skipped, index)
			}
		}
	}
}

// takeBackUnwrittenVoters runs before each view, because the library takes the configuration after the failed write.
func (s *server) takeBackUnwrittenVoters() {
	failed := s.log.failedIndex
	if failed > s.store.end() && failed == s.configurationIndex() &&
		s.store.cures(dropUnwrittenVoters, "use voters that no log has") {
		committed := field[raft.Configuration](s.raft, "configurations", "committed")
		s.setConfiguration(*committed, *field[uint64](s.raft, "configurations", "committedIndex"))
	}
}

// forgetTruncatedEntries corrects the library's end of the log, when the append behind a truncation has failed.
func (s *server) forgetTruncatedEntries() {
	if *field[uint64](s.raft, "lastLogIndex") > s.store.end() &&
		s.store.cures(forgetTruncatedLog, "count entries that it has deleted") {
		s.setLastEntry(s.store.last, s.store.logs[s.store.last].Term)
	}
}

// limitCommitToRequest acts if the log goes on behind the request, with entries of an earlier leader.
func (s *server) limitCommitToRequest(request *raft.AppendEntriesRequest) {
	end, term := request.PrevLogEntry, request.PrevLogTerm
	for _, entry := range request.Entries {
		end, term = entry.Index, entry.Term
	}
	if request.LeaderCommitIndex <= max(end, s.raft.CommitIndex()) {
		return
	}
	next, goesOn := s.store.logs[end+1]
	if goesOn && next.Term < request.Term && s.store.logs[end].Term == term &&
		s.store.cures(commitOnlyMatched, "commit entries from offset %d on, which the append has not matched", end) {
		request.LeaderCommitIndex = end
	}
}

// skipEntriesOfSnapshot spares the library the lookup of compacted entries. They are committed, so they match.
func (s *server) skipEntriesOfSnapshot(request *raft.AppendEntriesRequest) {
	previous, covered := request.PrevLogEntry, s.store.newestSnapshot().Index
	end := previous + uint64(len(request.Entries))
	if end == 0 || previous > covered || previous == s.store.end() {
		return
	}
	if _, isThere := s.store.logs[max(previous, 1)]; isThere ||
		!s.store.cures(trustSnapshot, "refuse an append from offset %d, which its snapshot covers", previous) {
		return
	}
	request.LeaderCommitIndex = min(request.LeaderCommitIndex, end)
	request.Entries = slices.DeleteFunc(request.Entries, func(entry *raft.Log) bool { return entry.Index <= covered })
	request.PrevLogEntry = 0
}

// hideCoveredVoters keeps the library from taking its voters from stored entries that a snapshot has outdated.
func (s *store) hideCoveredVoters(stored []*raft.Log) {
	for i, entry := range stored {
		isOutdated := len(s.snapshots) > 0 && entry.Index < s.snapshots[0].Meta.ConfigurationIndex
		if isOutdated && entry.Type == raft.LogConfiguration &&
			s.cures(keepSnapshotVoters, "replace the voters of its snapshot with older ones") {
			stored[i] = &raft.Log{Index: entry.Index, Term: entry.Term, Type: raft.LogNoop}
		}
	}
}

// skipsOlderSnapshot answers in the library's place. A request of another term is left to the library.
func (s *server) skipsOlderSnapshot(rpc raft.RPC) bool {
	request, is := rpc.Command.(*raft.InstallSnapshotRequest)
	if !is || request.Term != s.raft.CurrentTerm() || !s.refusesOlderSnapshot(request.LastLogIndex) {
		return false
	}
	go func() {
		_, err := io.Copy(io.Discard, rpc.Reader)
		rpc.Respond(&raft.InstallSnapshotResponse{Term: request.Term, Success: true}, err)
	}()
	return true
}

// drainsOldSnapshot keeps the stream of a former leader's snapshot away from a leader's main goroutine.
func (s *server) drainsOldSnapshot(rpc raft.RPC) bool {
	request, is := rpc.Command.(*raft.InstallSnapshotRequest)
	term := s.raft.CurrentTerm()
	if !is || s.raft.State() != raft.Leader || request.Term >= term ||
		!s.store.cures(drainOldSnapshot, "commit nothing until a snapshot of epoch %d has arrived whole", request.Term) {
		return false
	}
	go func() {
		_, err := io.Copy(io.Discard, rpc.Reader)
		rpc.Respond(&raft.InstallSnapshotResponse{Term: term}, err)
	}()
	return true
}

func (s *server) refusesOlderSnapshot(index uint64) bool {
	committed := max(s.raft.CommitIndex(), s.store.newestSnapshot().Index)
	return index < committed &&
		s.store.cures(skipOlderSnapshots, "go back from offset %d to a snapshot that ends at %d", committed, index)
}

// isOvertaken also covers a leader's request that has brought a new term, or has waited while the node went on.
func (s *sink) isOvertaken() bool {
	if !s.isOwn {
		return s.server.refusesOlderSnapshot(s.meta.Index)
	}
	store := s.server.store
	return s.meta.Index < store.newestSnapshot().Index &&
		store.cures(dropOvertakenSnapshot, "take its own snapshot for the last one, although the leader's is newer")
}

var errOvertaken = errors.New("the node has committed entries behind this snapshot")

// conflictingLog returns the entries to delete together with storing a snapshot, and makes the library forget them.
func (s *server) conflictingLog(snapshot kit.Snapshot) *span {
	// The leader of the snapshot's term has written any entry of that term, so the log matches up to it.
	matches := s.store.logs[min(snapshot.Index, s.store.last)].Term == snapshot.Term
	if matches || snapshot.Index <= s.store.newestSnapshot().Index || s.store.last <= s.shown.CommitIndex ||
		!s.store.cures(dropConflictingLog, "keep entries that may conflict with the leader's snapshot") {
		return nil
	}
	s.setLastEntry(snapshot.Index, snapshot.Term)
	s.log.open()
	return &span{s.store.first, s.store.last}
}

// keepVotersOfLog gives the library back a configuration from behind the snapshot that it installs. Its first call
// after it has taken the snapshot's configuration is for the compaction.
func (s *server) keepVotersOfLog(installed raft.SnapshotMeta) {
	entry := s.store.logs[s.configurationIndex()]
	if entry.Index <= installed.Index {
		return
	}
	s.log.beforeCompaction = func() {
		if s.configurationIndex() == installed.ConfigurationIndex &&
			s.store.cures(keepLaterVoters, "take the voters of a snapshot, although its log has later ones") {
			s.setConfiguration(raft.DecodeConfiguration(entry.Data), entry.Index)
			s.log.beforeCompaction = nil
		}
	}
}

// keepsLogBehindSnapshot makes the library compact a log that continues the installed snapshot, and not delete it.
func (s *store) keepsLogBehindSnapshot() bool {
	newest := s.newestSnapshot()
	return s.last > newest.Index && (s.first > newest.Index || s.logs[newest.Index].Term == newest.Term) &&
		s.cures(keepLogBehindSnapshot, "delete its entries behind the leader's snapshot")
}

func (s *server) setConfiguration(latest raft.Configuration, index uint64) {
	*field[raft.Configuration](s.raft, "configurations", "latest") = latest
	*field[uint64](s.raft, "configurations", "latestIndex") = index
	field[atomic.Value](s.raft, "latestConfiguration").Store(latest.Clone())
}

func (s *server) setLastEntry(index, term uint64) {
	*field[uint64](s.raft, "lastLogIndex"), *field[uint64](s.raft, "lastLogTerm") = index, term
}
