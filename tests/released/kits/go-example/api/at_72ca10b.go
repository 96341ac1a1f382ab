// The API of the Go kit at commit 72ca10b. The folder above has the example of that commit. Never edit either.

package api

import (
	"net"
	"time"

	. "kraftbed/kit"
)

const _ int = None

var _ = []error{ErrNoReply, ErrRefused}
var _ func(Core, func(*Node) Server) = Main[Server]
var _, _ = Addr(0), [2]any(Setting{})

var _ = []Fact{"", FactRole, FactTerm, FactLeader, FactVote, FactCommitIndex, FactLastIndex}
var _ = []Feature{"", Entries, Labels, Snapshots, InitialState, SeparateVoteWrites, ResumedLeadership, MembersWhenApplied, JointChanges}
var _ = []Kind{"", VoteRequest, VoteResponse, PreVoteRequest, PreVoteResponse, AppendRequest, AppendResponse}
var _ = []Role{"", Follower, Prospective, Candidate, Leader, Resigned}

var _ func(Addr) string = Addr.Network
var _ func(Addr) string = Addr.String
var _ func(*Conn) error = (*Conn).Close
var _ func(*Conn) Label = (*Conn).LastRead
var _ func(*Conn) net.Addr = (*Conn).LocalAddr
var _ func(_ *Conn, into []byte) (int, error) = (*Conn).Read
var _ func(*Conn) net.Addr = (*Conn).RemoteAddr
var _ func(_ *Conn, deadline time.Time) error = (*Conn).SetDeadline
var _ func(_ *Conn, deadline time.Time) error = (*Conn).SetReadDeadline
var _ func(*Conn, time.Time) error = (*Conn).SetWriteDeadline
var _ func(_ *Conn, data []byte) (int, error) = (*Conn).Write
var _ func(File) []byte = File.ContentAtStart
var _ func(_ File, change Stored) = File.Describe
var _ func(File) = File.Remove
var _ func(_ File, to string) File = File.Rename
var _ func(File) = File.Sync
var _ func(_ File, size int) = File.Truncate
var _ func(_ File, at int, data []byte) = File.Write
var _ func(_ *Journal, record []byte, description Stored) = (*Journal).Append
var _ func(_ *Journal, description Stored) = (*Journal).Describe
var _ func(*Journal) = (*Journal).Sync
var _ func(_ *Journal, record []byte) = (*Journal).Write
var _ func(*Listener) (net.Conn, error) = (*Listener).Accept
var _ func(*Listener) net.Addr = (*Listener).Addr
var _ func(*Listener) error = (*Listener).Close
var _ func(_ Method[int, string], n *Node, peer int, args int) (string, error) = Method[int, string].Call
var _ func(_ Method[int, string], n *Node, handler func(int) string) = Method[int, string].Serve
var _ func(_ *Node, index uint64, value []byte) = (*Node).Apply
var _ func(_ *Node, index uint64) = (*Node).Compacted
var _ func(_ *Node, cure Cure) = (*Node).Cured
var _ func(_ *Node, peer int, timeout time.Duration) (*Conn, error) = (*Node).Dial
var _ func(*Node) uint32 = (*Node).Digest
var _ func(*Node) time.Duration = (*Node).ElectionTimeout
var _ func(_ *Node, name string) File = (*Node).File
var _ func(*Node) []string = (*Node).FilesAtStart
var _ func(*Node) bool = (*Node).HasStalls
var _ func(_ *Node, name string) bool = (*Node).IsOn
var _ func(*Node) *Listener = (*Node).Listen
var _ func(_ *Node, format string, arguments ...any) = (*Node).Logf
var _ func(_ *Node, name string, otherwise int) int = (*Node).Number
var _ func(_ *Node, name string) (*Journal, [][]byte) = (*Node).OpenJournal
var _ func(*Node) []int = (*Node).Peers
var _ func(_ *Node, handler func(peer int, message []byte)) = (*Node).Receive
var _ func(_ *Node, content Stored) = (*Node).Recovered
var _ func(*Node) time.Duration = (*Node).RequestTimeout
var _ func(_ *Node, snapshot Snapshot) = (*Node).Restore
var _ func(_ *Node, peer int, message []byte, label Label) = (*Node).Send
var _ func(*Node) = (*Node).ShowView
var _ func(_ *Node, snapshot Snapshot) = (*Node).SnapshotSaved
var _ func(*Node) = (*Node).SyncNames
var _ func() Setting = Off
var _ func(low, high int) Setting = Range
var _ func() Setting = Switch

var _ *func([]byte) Label = &new(Conn).Describe
var _, _, _ = (*int)(&new(Node).ID), (*[]int)(&new(Node).Voters), (*[]int)(&new(Node).Observers)

// These conversions fail if a field or a method is added, removed or changed.

var _ = (*struct {
	Name, Version  string
	Packages       []string
	Features       []Feature
	Facts          []Fact
	HasObservers   bool
	Settings       map[string]Setting
	Deployed       map[string]any
	Promises       map[string][]string
	ReportingCures []string
	SourceHash     string
})(new(Core))
var _ = (*struct {
	Switch  string
	Finding string
	Text    string
})(new(Cure))
var _ = (*struct {
	Term    uint64
	Value   []byte
	Members *Members
})(new(Entry))
var _ = (*struct {
	Kind                                        Kind
	Term                                        uint64
	PrevIndex, LastIndex, LastTerm, CommitIndex uint64
	OK                                          bool
})(new(Label))
var _ = (*struct {
	After   uint64
	Entries []Entry
})(new(Log))
var _ = (*struct{ Voters, Outgoing []int })(new(Members))
var _ = (*struct {
	Name         string
	LabelRequest func(int) Label
	LabelReply   func(int, string) Label
})(new(Method[int, string]))
var _ = (*interface {
	AwaitRead() error
})(new(Reader))
var _ = (*interface{ Resign() })(new(Resigner))
var _ = (*interface {
	View() View
	Append(value []byte) (index uint64, err error)
})(new(Server))
var _ = (*struct {
	Index, Term uint64
	Digest      uint32
})(new(Snapshot))
var _ = (*interface{ Shutdown() })(new(Stopper))
var _ = (*struct {
	Vote      *Vote
	Log       *Log
	Snapshot  *Snapshot
	Compacted uint64
})(new(Stored))
var _ = (*struct {
	Role                   Role
	Term                   uint64
	Leader, Vote           int
	CommitIndex, LastIndex uint64
})(new(View))
var _ = (*struct {
	Term uint64
	For  int
})(new(Vote))
var _ = (*interface {
	ChangeVoters(wanted []int) error
	Members() Members
})(new(VoterChanger))
