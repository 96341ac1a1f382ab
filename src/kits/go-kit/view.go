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

type state struct {
	View
	members Members
}

// views has the states of a node on their way to the simulator.
type views struct {
	present View  // At the last look.
	settled state // The last one that was not halfway through a change.
	// The last one of a leader. Its election and its commits count even if it steps down before the next output.
	led   state
	shown state

	hasShown, hasMembers bool
}

// ShowView reports the present view if it has changed, even under a mutex. An adapter needs it only for a state that
// begins and ends between two calls of [Server.View].
func (n *Node) ShowView() {
	n.showViewIf(func(View) bool { return true })
}

// showSettled reports the view, without a change that is under way.
func (n *Node) showSettled() {
	n.showViewIf(func(View) bool { return false })
}

// showViewIf includes a change that is under way if the next output reveals it.
func (n *Node) showViewIf(isRevealed func(present View) bool) {
	if n.server == nil || n.hasEnded {
		return
	}
	v := &n.views
	n.look()
	if n.locks.changing == nil || isRevealed(v.present) {
		n.settle()
	}
	if n.leads(v.led.View) && !n.leads(v.settled.View) {
		n.show(v.led)
	}
	v.led = state{}
	n.show(v.settled)
}

func (n *Node) show(next state) {
	v := &n.views
	if next.View != v.shown.View || !v.hasShown {
		next.write(n.out.Begin("view"), n.process.core.Facts).End()
	}
	if !next.members.equal(v.shown.members) || !v.hasShown && v.hasMembers && hasJoins(n.server) {
		next.members.write(n.out.Begin("members")).End()
	}
	v.shown, v.hasShown = next, true
}

// look notices a change of the view. It writes no output, so it can run at any lock.
func (n *Node) look() {
	if n.server == nil || n.hasEnded {
		return
	}
	if view := peek(n, n.server.View); view != n.views.present {
		n.views.present = view
		n.locks.onChange(n.scheduler.Running())
		if n.locks.changing == nil || n.isComplete(view) {
			n.settle()
		}
	}
}

// settle accepts the view of the last look.
func (n *Node) settle() {
	v := &n.views
	v.settled.View = v.present
	if server, can := n.server.(VoterChanger); can && v.hasMembers {
		if members := peek(n, server.Members); !members.equal(v.settled.members) {
			v.settled.members = Members{slices.Clone(members.Voters), slices.Clone(members.Outgoing)}
		}
	}
	if n.leads(v.present) {
		v.led = v.settled
	}
}

// isComplete recognises a candidacy, a leadership and its end when all their fields are set. They cannot wait for the
// Unlock, because the judge compares other nodes with them, and messages may leave before it.
func (n *Node) isComplete(view View) bool {
	before := n.views.settled
	switch {
	case view.Term <= before.Term:
		return n.leads(view)
	case view.Role == Candidate:
		return (view.Vote == n.ID || n.lacks(FactVote)) && (view.Leader == None || n.lacks(FactLeader))
	case view.Role == Follower && before.Role == Leader:
		return (view.Vote != n.ID || n.lacks(FactVote)) && (view.Leader != n.ID || n.lacks(FactLeader))
	}
	return false
}

// leads is false for a leader that is stepping down, and has changed another field before its role.
func (n *Node) leads(view View) bool {
	shown := n.views.shown
	return view.Role == Leader && view.Term == shown.Term && view.Vote == shown.Vote &&
		(view.Leader == n.ID || n.lacks(FactLeader))
}

func (n *Node) lacks(fact Fact) bool { return !slices.Contains(n.process.core.Facts, fact) }

func peek[Value any](n *Node, read func() Value) Value {
	n.scheduler.SetPeeking(true)
	defer n.scheduler.SetPeeking(false)
	return read()
}

func (m Members) equal(other Members) bool {
	return slices.Equal(m.Voters, other.Voters) && slices.Equal(m.Outgoing, other.Outgoing)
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
