package main

import "go.etcd.io/raft/v3"

const (
	// strayOneIn is the share of the ticks with a stray call.
	strayOneIn = 4
	// restlessTicks is the time after a start in which calls may depose a leader, until the node has a commit of that leader.
	// Later on, a checker would find the election needless.
	restlessTicks = 15
	// idsMax is above the ids of most clusters, so that some calls name no member.
	idsMax = 7
)

// strayCall makes a call that the library allows in every role, about any node, and that nothing has asked for.
func (n *node) strayCall() {
	if !n.settings.IsOn("stray_calls") || n.ticks >= restlessTicks && !n.draws(strayOneIn) {
		return
	}
	status, other := n.core.BasicStatus(), 1+n.random.Uint64()%idsMax
	committedTerm, _ := n.journal.Term(get(status.Commit))
	isRestless := n.ticks < restlessTicks && (status.Lead == raft.None || committedTerm != get(status.Term))
	isLeader := status.RaftState == raft.StateLeader
	// With both options, the adapter promises that a returning node leaves the leader alone.
	mayDepose := isRestless && (!n.settings.IsOn("pre_vote") || !n.settings.IsOn("check_quorum"))
	isRefused := isLeader && (!isVoter(n.members, other) || other == status.ID && status.LeadTransferee == raft.None)
	switch call := n.random.Uint64() % 7; {
	case call == 0:
		n.core.ReportUnreachable(other)
	case call == 1:
		n.core.ReportSnapshot(other, []raft.SnapshotStatus{raft.SnapshotFinish, raft.SnapshotFailure}[n.random.Uint64()%2])
	case call == 2:
		n.core.ReadIndex(n.clients.tag(1<<63 | n.ticks)) // No client has this id.
	case call == 3 && (mayDepose || isRefused):
		n.core.TransferLeader(other)
	case call == 4 && (isRestless || isLeader || !isVoter(n.members, status.ID)):
		check(n.core.Campaign())
	case call == 5 && (mayDepose || status.RaftState != raft.StateFollower):
		check(n.core.ForgetLeader())
	case call == 6 && isRestless:
		_ = n.core.Propose(nil) // A node without a leader refuses.
	}
}
