// Whole servers: key-value stores that open their own files and sockets. `kraftbed help go-servers` is the manual.

package kit

import (
	"context"
	"iter"
	"slices"
)

// A Store is the client of one node's server. It may also be a [Preparer], [Contender], [Deleter], [LocalReader],
// [Watcher], [MemberChanger] and [Stopper]. Each call gets a goroutine, and a context that ends after
// [Node.RequestTimeout]. For errors, see [ErrRefused]. Shutdown comes when all calls have returned. No value is empty,
// so nil stands for a missing key.
type Store interface {
	Put(ctx context.Context, key string, value []byte) error
	// Get must be linearizable.
	Get(ctx context.Context, key string) ([]byte, error)
	// CompareAndSet puts the value if the key has from. In both cases, it returns the value that the key had before.
	CompareAndSet(ctx context.Context, key string, from, value []byte) (found []byte, err error)
}

// A Preparer has a step that a new cluster needs once, such as creating a bucket.
type Preparer interface {
	// SetUp is called at any node that is ready, until one call succeeds. A call may repeat work that an earlier one
	// has done. Clients begin afterwards, and no restart calls it again.
	SetUp(ctx context.Context) error
}

// A Contender says whether its node leads, so that faults can aim at the leader. No property depends on the answer.
type Contender interface {
	// Leads is called after each step. Mutexes do nothing during the call, and it must not wait.
	Leads() bool
}

// With these in [Core.Features], a whole server claims to notice damage to its files, and random faults do that damage.
// A damaged node may refuse to start, crash or refuse requests, but no client may get a wrong answer.
const (
	DetectsChangedBytes Feature = "detects_changed_bytes"
	DetectsLostTails    Feature = "detects_lost_tails"
)

const keyValues Feature = "key_values"

// A Deleter can remove keys.
type Deleter interface {
	// Delete must be linearizable. It also succeeds if the key is missing.
	Delete(ctx context.Context, key string) error
}

// A LocalReader can read its own replica, which may lag. Replicas must agree once the faults are over.
type LocalReader interface {
	GetLocal(ctx context.Context, key string) ([]byte, error)
}

// A Watcher can follow the writes to all keys.
type Watcher interface {
	// Watch returns a sequence with every write that is invoked after its return, once and in order. The sequence may
	// begin with earlier writes. The context lasts until the sequence ends. The kit then calls Watch again, as it
	// does after an error.
	Watch(ctx context.Context) (iter.Seq[Write], error)
}

// A Write is a put, a successful compare-and-set, or a delete. A watch may leave out the delete of a missing key.
type Write struct {
	Key string
	// Value is nil for a delete.
	Value []byte
	// Revision must be the same on all nodes. It is 0 if the server does not number its writes.
	Revision uint64
}

// A MemberChanger adds and removes nodes. Calls are repeated after an error, so a change that is already made must
// succeed.
//
// With a [Store], an added node starts afterwards, with [Node.Joins]. A removed node is never added again.
//
// With a [Server], a node that is in neither [Node.Voters] nor [Node.Observers] starts without a configuration.
// AddMember makes it an observer, and ChangeVoters a voter. A removed node keeps running, and is added again.
type MemberChanger interface {
	AddMember(ctx context.Context, id int) error
	RemoveMember(ctx context.Context, id int) error
}

// Joins says that this node was added to a running cluster. Its Voters are then the present members, with itself.
func (n *Node) Joins() bool { return n.IsOn("joins") }

// MainStore is [Main] for a whole server. It calls start at each start of a node. That function may wait for time and
// for peers, and clients call the store when it has returned. S must be a concrete type.
// The Facts, HasObservers and Promises of the core are not used, and of its Features only [DetectsChangedBytes] and
// [DetectsLostTails].
func MainStore[S Store](core Core, start func(*Node) (S, error)) {
	hello := core.storeHello(*new(S))
	core.Features = []Feature{Linux}
	converse(core, hello, func(n *Node) {
		// A spare node waits until it is added.
		if !slices.Contains(n.Voters, n.ID) {
			return
		}
		n.beginPauses()
		store, err := start(n)
		if err != nil {
			text := explained(err)
			n.end("start_failed").Text("text", text).End()
			n.scheduler.Halt()
		}
		n.serveStore(store)
	})
}

// storeHello answers the first message. Only the type of the store matters.
func (c *Core) storeHello(store Store) map[string]any {
	features := []Feature{keyValues, "assertions", rarePauses, "backlogs"}
	if workload != nil {
		features = append(features, "workload")
	}
	for _, damage := range []Feature{DetectsChangedBytes, DetectsLostTails} {
		if c.has(damage) {
			features = append(features, damage)
		}
	}
	if _, is := store.(Preparer); is {
		features = append(features, "set_up")
	}
	if _, is := store.(Contender); is {
		features = append(features, "leaders")
	}
	if _, is := store.(Deleter); is {
		features = append(features, "deletes")
	}
	if _, is := store.(LocalReader); is {
		features = append(features, "local_reads")
	}
	if _, is := store.(Watcher); is {
		features = append(features, "watches")
	}
	_, joins := store.(MemberChanger)
	if joins {
		features = append(features, "joins")
	}
	var faults []string
	if _, is := store.(Stopper); is {
		faults = append(faults, "shutdown")
	}
	hello := c.commonHello(features, faults)
	hello["operations"], hello["reads"], hello["view"], hello["observers"] = []string{}, "linearizable", []Fact{}, joins
	hello["assertions"] = assertionsDeclaration()
	if workload != nil {
		hello["workload"] = workload.declaration()
	}
	return hello
}
