// Whole servers: key-value stores that open their own files and sockets. SERVERS.md is the manual.

package kit

import (
	"context"
	"iter"
	"slices"
)

// A Store is the client of one node's server. It may also be a [Deleter], [LocalReader], [Watcher], [MemberChanger]
// and [Stopper]. Each call gets a goroutine, and a context that ends after [Node.RequestTimeout]. For errors, see
// [ErrRefused]. Shutdown comes when all calls have returned. No value is empty, so nil stands for a missing key.
type Store interface {
	Put(ctx context.Context, key string, value []byte) error
	// Get must be linearizable.
	Get(ctx context.Context, key string) ([]byte, error)
	// CompareAndSet puts the value if the key has from. In both cases, it returns the value that the key had before.
	CompareAndSet(ctx context.Context, key string, from, value []byte) (found []byte, err error)
}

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
// The Features, Facts, HasObservers and Promises of the core are not used.
func MainStore[S Store](core Core, start func(*Node) (S, error)) {
	core.Features = []Feature{Linux}
	converse(core, core.storeHello(*new(S)), func(n *Node) {
		// A spare node waits until it is added.
		if !slices.Contains(n.Voters, n.ID) {
			return
		}
		store, err := start(n)
		if err != nil {
			text := err.Error()
			n.end("start_failed").Text("text", text).End()
			n.scheduler.Halt()
		}
		n.serveStore(store)
	})
}

// storeHello answers the first message. Only the type of the store matters.
func (c *Core) storeHello(store Store) map[string]any {
	features := []Feature{"key_values"}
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
	return hello
}
