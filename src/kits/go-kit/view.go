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
		defer func() { n.out.begin("members").members(members).end() }()
	}
	if view != n.shown.view || !n.shown.hasView {
		n.shown.view, n.shown.hasView = view, true
		n.out.begin("view").facts(view, n.process.core.Facts).end()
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

func (o *output) facts(view View, facts []Fact) *output {
	if view.Role == Follower && view.Leader == None {
		view.Role = "unattached"
	}
	for _, fact := range facts {
		switch name := string(fact); fact {
		case FactRole:
			o.text(name, string(view.Role))
		case FactTerm:
			o.number(name, view.Term)
		case FactLeader:
			o.node(name, view.Leader)
		case FactVote:
			o.node(name, view.Vote)
		case FactCommitIndex:
			o.number(name, view.CommitIndex)
		case FactLastIndex:
			o.number(name, view.LastIndex)
		}
	}
	return o
}
