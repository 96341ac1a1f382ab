// The state that a node shows to the judge.

package kit

import "slices"

// A View is the state of a Raft, as it has it in memory.
type View struct {
	Role                   Role
	Term                   uint64
	Leader, Vote           int // In this term, or None.
	CommitIndex, LastIndex uint64
}

type Role string

const (
	Follower    Role = "follower"
	Prospective Role = "prospective" // It wants to lead, and has not raised its term yet, as during a pre-vote.
	Candidate   Role = "candidate"
	Leader      Role = "leader"
	Resigned    Role = "resigned" // It has led this term, and has stepped down.
)

// A Fact names a field of [View].
type Fact string

const (
	FactRole        Fact = "role"
	FactTerm        Fact = "epoch"
	FactLeader      Fact = "leader"
	FactVote        Fact = "vote"
	FactCommitIndex Fact = "high_watermark"
	FactLastIndex   Fact = "log_end"
)

// Members are the voters of a configuration, ascending. A joint configuration also has outgoing ones.
type Members struct{ Voters, Outgoing []int }

// shown is the state that the simulator has last been told.
type shown struct {
	view                View
	members             Members
	hasView, hasMembers bool
}

// ShowView reports the view if it has changed. The kit calls it before each output and after each step. An adapter
// needs it only for a state that begins and ends between two outputs.
func (n *Node) ShowView() {
	if n.server == nil || n.hasEnded {
		return
	}
	view, members := n.peek()
	if !slices.Equal(members.Voters, n.shown.members.Voters) ||
		!slices.Equal(members.Outgoing, n.shown.members.Outgoing) {
		n.shown.members = Members{slices.Clone(members.Voters), slices.Clone(members.Outgoing)}
		defer func() { members.write(n.out.Begin("members")).End() }()
	}
	if view != n.shown.view || !n.shown.hasView {
		n.shown.view, n.shown.hasView = view, true
		view.write(n.out.Begin("view"), n.process.core.Facts).End()
	}
}

func (n *Node) peek() (view View, members Members) {
	n.scheduler.SetPeeking(true)
	defer n.scheduler.SetPeeking(false)
	if server, can := n.server.(VoterChanger); can && n.shown.hasMembers {
		members = server.Members()
	}
	return n.server.View(), members
}

func (m Members) write(o *output) *output {
	o.JSON("voters", append([]int{}, m.Voters...))
	if len(m.Outgoing) > 0 {
		o.JSON("outgoing", m.Outgoing)
	}
	return o
}

func (view View) write(o *output, facts []Fact) *output {
	if view.Role == Follower && view.Leader == None {
		view.Role = "unattached"
	}
	for _, fact := range facts {
		switch name := string(fact); fact {
		case FactRole:
			o.Text(name, string(view.Role))
		case FactTerm:
			o.Number(name, view.Term)
		case FactLeader:
			o.Node(name, view.Leader)
		case FactVote:
			o.Node(name, view.Vote)
		case FactCommitIndex:
			o.Number(name, view.CommitIndex)
		case FactLastIndex:
			o.Number(name, view.LastIndex)
		}
	}
	return o
}
