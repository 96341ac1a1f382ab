package main

import (
	"slices"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

// sentSnapshot is a snapshot whose result the core waits for. The simulated network does not tell whether a message has arrived,
// so a snapshot counts as failed unless its receiver sends any message within report_ticks. As with a real transport, either
// report can be wrong: the leader then sends the snapshot again, or the follower refuses the next entries.
type sentSnapshot struct {
	to, index uint64
	status    raft.SnapshotStatus
	ticksLeft uint64
}

func (n *node) send(sent *pb.Message) {
	if to := get(sent.To); get(sent.Type) == pb.MsgSnap {
		sent.Snapshot = pointer(n.snapshotFor(to))
		ticks := max(1, n.settings.Number("report_ticks", 1))
		n.snapshotsSent = append(n.snapshotsSent, sentSnapshot{to, get(sent.Snapshot.Metadata.Index), raft.SnapshotFailure, ticks})
	}
	n.tellDemotion(sent)
	bytes, err := marshal(sent)
	check(err)
	label(sent, n.out)
	n.out.Begin("send").Node("dest", fromZero(get(sent.To))).Bytes("bytes", bytes).End()
}

// snapshotFor need not return the snapshot that the core has asked for: etcd sends a newer one, and CockroachDB also an older one.
// The library demands that the receiver is a member in it, and drops any other.
func (n *node) snapshotFor(receiver uint64) snapshot {
	if saved := n.journal.snapshot(); isMember(saved.Metadata.ConfState, receiver) && n.draws(2) {
		return saved
	}
	return n.presentSnapshot()
}

// confirmSnapshots follows the messages of their receivers. The library demands only the report of a failure, so with
// reports_only_failures it gets none for an acknowledged snapshot that the log continues.
func (n *node) confirmSnapshots(received *pb.Message) {
	isAccepted := get(received.Type) == pb.MsgAppResp && !get(received.Reject) && get(received.Term) == n.told.term
	open := n.snapshotsSent[:0]
	for _, sent := range n.snapshotsSent {
		if sent.to == get(received.From) {
			sent.status = raft.SnapshotFinish
			if isAccepted && get(received.Index) >= sent.index {
				if first, _ := n.journal.FirstIndex(); sent.index+1 >= first && n.settings.IsOn("reports_only_failures") {
					continue
				}
				sent.ticksLeft = 1
			}
		}
		open = append(open, sent)
	}
	n.snapshotsSent = open
}

func (n *node) reportSnapshots() {
	for i := range n.snapshotsSent {
		sent := &n.snapshotsSent[i]
		if sent.ticksLeft--; sent.ticksLeft == 0 {
			n.core.ReportSnapshot(sent.to, sent.status)
		}
	}
	n.snapshotsSent = slices.DeleteFunc(n.snapshotsSent, func(sent sentSnapshot) bool { return sent.ticksLeft == 0 })
}

// onReset handles a broken connection. With suspects_leader, a follower takes its leader for dead and waits for no timeout, like
// CockroachDB. Pre-votes keep a single mistaken follower from deposing the leader.
func (n *node) onReset(peer uint64) {
	n.core.ReportUnreachable(peer)
	if n.core.BasicStatus().Lead != peer || !n.settings.IsOn("suspects_leader") || !n.settings.IsOn("pre_vote") {
		return
	}
	check(n.core.ForgetLeader())
	if n.draws(2) {
		check(n.core.Campaign())
	}
}
