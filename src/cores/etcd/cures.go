package main

import (
	"fmt"
	"reflect"
	"slices"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

// The workarounds of the findings in the folder known. kraftbed turns each on by a setting. A workaround acts only where the cause
// of its finding is present, and then reports that. Otherwise the run is the same as without it.

// finding names a workaround's setting, and the entry of the list that has it.
type finding struct {
	Cure string `json:"cure"`
	Name string `json:"finding"`
	Text string `json:"text"`
}

var (
	earlyRead = finding{"read_after_own_commit", "lone_voter_reads_before_its_first_commit",
		"would answer a read before it has committed the entries of earlier terms"}
	repeatedRead = finding{"drop_repeated_reads", "repeated_read_confirms_later_reads",
		"would queue an answered read again, behind reads that old heartbeats must not confirm"}
	strandedRead = finding{"repeat_waiting_reads", "lone_voter_keeps_waiting_reads",
		"would keep a read waiting for voters that are gone"}
	// Stored results and kept files have this name. The workaround lets the candidate learn the commit.
	demotedVoter = finding{"resign_before_removal", "demoted_leader_blocks_election",
		"has lost an election for a vote that it counts only because it has missed a commit"}
	outdatedVoter = finding{"pre_vote_when_outdated", "outdated_voter_ignores_leader",
		"would go on using up the terms of a voter that it does not know"}
	keptJoint = finding{"write_after_transfer", "failed_transfer_keeps_joint",
		"would stay in a joint configuration after a failed transfer"}
	lateChange = finding{"apply_before_snapshot", "late_change_follows_snapshot",
		"would apply an older change of members to those of a snapshot"}
)

// cures is what the workarounds have observed.
type cures struct {
	// The findings that were avoided in this step.
	reports []finding
	// The term in which each forwarded read has last reached this leader.
	forwarded map[tag]uint64
	// The ticks for which this lone voter has had an unconfirmed read.
	waitedTicks int
	// The last entry that a demoted voter had applied when it refused its vote.
	demotion struct{ index, term uint64 }
	// The term in which this node has first ignored an unknown voter, since it last had a leader.
	usedUpTerm uint64
	// Whether the workaround has turned pre-votes on.
	asksForPreVotes bool
	// Whether this leader has been transferring its leadership in the present joint configuration.
	hasTransferred bool
}

// declaredCures is the field `cures` of hello_ok.
func declaredCures() map[string]any {
	var reporting []string
	unfit := map[string]string{}
	needs := map[finding][]string{repeatedRead: pendingReadsField, demotedVoter: committedField, outdatedVoter: preVoteField}
	for _, f := range []finding{earlyRead, repeatedRead, strandedRead, demotedVoter, outdatedVoter, keptJoint, lateChange} {
		if hasField(needs[f]) {
			reporting = append(reporting, f.Cure)
		} else {
			unfit[f.Cure] = "it has no field " + needs[f][len(needs[f])-1]
		}
	}
	return map[string]any{"reporting": reporting, "unfit": unfit}
}

// avoids is called where the cause of a finding is present. It says whether the workaround is on, and then reports it.
func (n *node) avoids(f finding) bool {
	if !n.settings.IsOn(f.Cure) {
		return false
	}
	f.Text = fmt.Sprintf("node %d %s", fromZero(n.core.BasicStatus().ID), f.Text)
	n.cures.reports = append(n.cures.reports, f)
	return true
}

// admits says whether the core gets a message, which it may have changed.
func (n *node) admits(received *pb.Message) bool {
	switch get(received.Type) {
	case pb.MsgReadIndex:
		return !n.holdsReads() && !n.dropsRepeatedRead(received.Entries[0].Data)
	case pb.MsgVote, pb.MsgHeartbeat:
		n.noticeNewVoter(received)
	case pb.MsgVoteResp, pb.MsgPreVoteResp:
		if get(received.Commit) > 0 && isVoter(n.members, get(received.From)) {
			n.cures.demotion.index, n.cures.demotion.term = get(received.Commit), get(received.LogTerm)
		}
	case pb.MsgSnap:
		n.applyBeforeSnapshot(received)
	}
	return true
}

func (n *node) isLoneLeader() bool {
	return len(n.members.Voters) == 1 && len(n.members.VotersOutgoing) == 0 && n.core.BasicStatus().RaftState == raft.StateLeader
}

// holdsReads is true while a lone voter has entries of earlier terms behind its commit index.
func (n *node) holdsReads() bool {
	if !n.isLoneLeader() {
		return false
	}
	status := n.core.BasicStatus()
	term, err := n.journal.Term(get(status.Commit) + 1)
	return err == nil && term < get(status.Term) && n.avoids(earlyRead)
}

// dropsRepeatedRead is true if the read has left the library's queue, in which others wait.
func (n *node) dropsRepeatedRead(context []byte) bool {
	status := n.core.BasicStatus()
	if status.RaftState != raft.StateLeader || !n.settings.IsOn(repeatedRead.Cure) || !hasField(pendingReadsField) {
		return false
	}
	isRepeated := n.cures.forwarded[tagOf(context)] == get(status.Term)
	n.cures.forwarded[tagOf(context)] = get(status.Term)
	pending := n.field(pendingReadsField)
	return isRepeated && pending.Len() > 0 && !pending.MapIndex(reflect.ValueOf(string(context))).IsValid() && n.avoids(repeatedRead)
}

// repeatWaitingReads asks again for the reads that have waited since this leader became the only voter. Only the response to a
// heartbeat would release them.
func (n *node) repeatWaitingReads() {
	if !n.isLoneLeader() || !slices.ContainsFunc(n.clients.reads, func(open openRead) bool { return !open.isConfirmed }) {
		n.cures.waitedTicks = 0
		return
	}
	if n.cures.waitedTicks++; n.cures.waitedTicks < ticksOfElection || !n.avoids(strandedRead) || n.holdsReads() {
		return
	}
	for _, open := range n.clients.reads {
		if !open.isConfirmed {
			n.core.ReadIndex(n.clients.tag(open.id))
		}
	}
}

// tellDemotion lets a node that does not vote name its last applied entry when it refuses a vote, in fields that the library
// ignores. It does so also without the workaround, so that both runs have the same messages.
func (n *node) tellDemotion(sent *pb.Message) {
	kind := get(sent.Type)
	if (kind == pb.MsgVoteResp || kind == pb.MsgPreVoteResp) && get(sent.Reject) && !isVoter(n.members, get(sent.From)) {
		if term, err := n.journal.Term(n.clients.end()); err == nil {
			sent.Commit, sent.LogTerm = set(n.clients.end()), set(term)
		}
	}
}

// learnDemotion commits that entry after a lost election, as raft-rs does, if this changes the voters.
func (n *node) learnDemotion() {
	told, status := n.cures.demotion, n.core.BasicStatus()
	if told.index == 0 || status.RaftState != raft.StateFollower {
		return
	}
	n.cures.demotion.index = 0
	if term, _ := n.journal.Term(told.index); status.Lead != raft.None || told.index <= get(status.Commit) || term != told.term {
		return
	}
	isNewChange := func(e entry) bool { return get(e.Index) > get(status.Commit) && changesOf(e) != nil }
	if slices.ContainsFunc(n.journal.afterSnapshot(told.index), isNewChange) && hasField(committedField) && n.avoids(demotedVoter) {
		*(*uint64)(n.field(committedField).Addr().UnsafePointer()) = told.index
		n.told.leader = raft.None // The commit does not come from the former leader of this term.
	}
}

// noticeNewVoter acts when this node has been ahead of a voter that it does not know in two terms without a leader. From then on
// it asks for pre-votes, and answers lower terms with its own.
func (n *node) noticeNewVoter(received *pb.Message) {
	kind, term, status := get(received.Type), get(received.Term), n.core.BasicStatus()
	own := get(status.Term)
	// This node's pre-votes tell no voter its term, so every candidate must learn that term from a refusal.
	if n.cures.asksForPreVotes && kind == pb.MsgVote && term < own {
		received.Type = set(pb.MsgPreVote) // The library refuses this aloud, and would ignore the vote request.
		return
	}
	isUsedUp := kind == pb.MsgVote && term <= own || term < own && !n.settings.IsOn("check_quorum")
	isOutdated := isVoter(n.members, status.ID) && !isVoter(n.members, get(received.From))
	if !isUsedUp || !isOutdated || status.Lead != raft.None || n.settings.IsOn("pre_vote") || !hasField(preVoteField) {
		return
	}
	if n.cures.usedUpTerm == 0 {
		n.cures.usedUpTerm = own
	}
	if n.cures.usedUpTerm == own || !n.avoids(outdatedVoter) {
		return
	}
	*(*bool)(n.field(preVoteField).Addr().UnsafePointer()) = true
	if !n.cures.asksForPreVotes {
		n.cures.asksForPreVotes = true
		n.noticeNewVoter(received)
	}
}

// observe follows the core's state between its steps.
func (n *node) observe() {
	status := n.core.BasicStatus()
	if status.Lead != raft.None {
		n.cures.usedUpTerm = 0
	}
	isLeaving := status.RaftState == raft.StateLeader && get(n.members.AutoLeave)
	n.cures.hasTransferred = isLeaving && (n.cures.hasTransferred || status.LeadTransferee != raft.None)
}

// writeAfterTransfer appends an entry if none is left whose application would let the library leave the joint configuration.
func (n *node) writeAfterTransfer() {
	if !n.cures.hasTransferred || n.core.BasicStatus().LeadTransferee != raft.None || n.unadvanced != nil {
		return
	}
	if last, _ := n.journal.LastIndex(); last == n.clients.end() && n.avoids(keptJoint) {
		n.cures.hasTransferred = false
		_ = n.core.Propose(nil) // It is refused only if this node has just stepped down.
	}
}

// applyBeforeSnapshot ends a stall of the state machine if a change of members waits in it, and the snapshot replaces the log.
func (n *node) applyBeforeSnapshot(received *pb.Message) {
	last, status := received.Snapshot.Metadata, n.core.BasicStatus()
	term, _ := n.journal.Term(get(last.Index))
	if get(received.Term) < get(status.Term) || get(last.Index) <= get(status.Commit) || term == get(last.Term) {
		return
	}
	hasChange := func(m *pb.Message) bool {
		return slices.ContainsFunc(m.Entries, func(e entry) bool { return changesOf(e) != nil })
	}
	if slices.ContainsFunc(n.applier.waiting, hasChange) && n.avoids(lateChange) {
		for len(n.applier.waiting) > 0 {
			n.applyAll()
			n.work()
		}
	}
}

// The paths of the library's private fields that workarounds need.
var (
	pendingReadsField = []string{"raft", "readOnly", "pendingReadIndex"}
	committedField    = []string{"raft", "raftLog", "committed"}
	preVoteField      = []string{"raft", "preVote"}
)

func hasField(path []string) bool {
	owner := reflect.TypeFor[*raft.RawNode]()
	for _, name := range path {
		if owner.Kind() != reflect.Pointer {
			return false
		}
		field, isThere := owner.Elem().FieldByName(name)
		if !isThere {
			return false
		}
		owner = field.Type
	}
	return true
}

func (n *node) field(path []string) reflect.Value {
	value := reflect.ValueOf(n.core)
	for _, name := range path {
		value = value.Elem().FieldByName(name)
	}
	return value
}
