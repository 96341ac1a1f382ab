// The cures that are on from the start of a sweep. Each reports its finding when it acts. cures.go says what a cure is.

package main

import (
	"fmt"

	"github.com/hashicorp/raft"
	"kraftbed/kit"
)

const (
	clearOldCandidate   = "clear_old_candidate"
	readReplayedVoters  = "read_replayed_voters"
	limitReplay         = "limit_replay"
	dropUnwrittenVoters = "drop_unwritten_voters"
	forgetTruncatedLog  = "forget_truncated_log"
)

// These are on in a single run, too, because their findings have too many symptoms to list. The scenario that shows
// such a finding turns its cure off.
var defaultCures = []string{readReplayedVoters, limitReplay, dropUnwrittenVoters, forgetTruncatedLog}

func (c *content) reportCure(cure, finding, prevented string) {
	c.node.Cured(kit.Cure{Switch: cure, Finding: finding, Text: fmt.Sprintf("node %d %s", c.node.ID, prevented)})
}

// candidateOfHalfVote is the stored candidate between the two writes of a vote. The library leaves the old one there.
// The cure reports every write that it changes, also if the same candidate follows: the run differs from one without it.
func (s *store) candidateOfHalfVote(term uint64) []byte {
	if !s.node.IsOn(clearOldCandidate) || term == s.values.VoteTerm || len(s.values.Candidate) == 0 {
		return s.values.Candidate
	}
	const text = "would store a vote of epoch %d for node %d, its candidate of an earlier epoch"
	s.reportCure(clearOldCandidate, "torn_vote_skips_log_check", fmt.Sprintf(text, term, nodeOf(s.values.Candidate)))
	return nil
}

// takeReplayedVoters gives the library the last configuration among the entries that NewRaft has replayed.
func (s *server) takeReplayedVoters() {
	committedIndex := field[uint64](s.raft, "configurations", "committedIndex")
	for index := s.raft.CommitIndex(); index > max(*committedIndex, s.store.newestSnapshot().Index); index-- {
		if !s.node.IsOn(readReplayedVoters) || index == s.configurationIndex() {
			return
		}
		if entry := s.store.logs[index]; entry.Type == raft.LogConfiguration {
			s.store.reportCure(readReplayedVoters, "replay_skips_voters", "would start without a committed configuration")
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
	if failed > s.store.end() && failed == s.configurationIndex() && s.node.IsOn(dropUnwrittenVoters) {
		s.store.reportCure(dropUnwrittenVoters, "failed_write_changes_voters", "would use voters that no log has")
		committed := field[raft.Configuration](s.raft, "configurations", "committed")
		s.setConfiguration(*committed, *field[uint64](s.raft, "configurations", "committedIndex"))
	}
}

// forgetTruncatedEntries corrects the library's end of the log, when the append behind a truncation has failed.
func (s *server) forgetTruncatedEntries() {
	end := s.store.end()
	if *field[uint64](s.raft, "lastLogIndex") > end && s.node.IsOn(forgetTruncatedLog) {
		s.store.reportCure(forgetTruncatedLog, "failed_write_keeps_old_end", "would count entries that it has deleted")
		s.setLastEntry(s.store.last, s.store.logs[s.store.last].Term)
	}
}
