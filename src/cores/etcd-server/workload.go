// The workload: clientv3 over gRPC, on machines of its own. Its keys begin with "/".

package main

import (
	"cmp"
	"math/rand/v2"
	"slices"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	"google.golang.org/grpc"
	"google.golang.org/grpc/backoff"

	"kraftbed/kit"
)

var workload = kit.Workload[*client]{
	Connect: connect,
	Operations: []kit.Operation[*client]{
		{Name: "put", Weight: 12, Run: (*client).put},
		{Name: "delete", Weight: 10, Run: (*client).delete},
		{Name: "get", Weight: 6, Run: (*client).get},
		{Name: "local_get", Weight: 3, Run: (*client).localGet},
		{Name: "txn", Weight: 8, Run: (*client).txn},
		{Name: "compact", Weight: 5, Run: (*client).compact},
		{Name: "defragment", Weight: 1, Run: (*client).defragment},
		{Name: "hash", Weight: 2, Run: (*client).hash},
		{Name: "alarm", Weight: 1, Run: (*client).alarm},
		{Name: "grant", Weight: 2, Run: (*client).grant},
		{Name: "keep_alive", Weight: 1, Run: (*client).keepAlive},
		{Name: "revoke", Weight: 1, Run: (*client).revoke},
		{Name: "watch", Weight: 8, Run: (*client).watch},
		{Name: "request_progress", Weight: 2, Run: (*client).requestProgress},
		{Name: "read_slowly", Weight: 1, Run: (*client).readSlowly},
	},
	Check: (*client).check,
}

type client struct {
	etcd    *clientv3.Client
	machine *kit.Node
	*knowledge

	watches []*watch
	// Until that time, the client waits before each response of its stream of watches.
	slowUntil time.Time
	readDelay time.Duration
	// The revisions of the events for which the stream was opened again.
	resumedFor map[int64]bool
}

// knowledge is what all clients have learnt.
type knowledge struct {
	revisions
	compactions
	leases []*lease
	hashes map[hashedRange]known[uint32]
	hashed int64 // The last revision.
}

// connect gives most clients one member, so that they stay with it while it lags.
func connect(machine *kit.Node) (c *client, err error) {
	c = &client{machine: machine, knowledge: kit.Shared[knowledge](machine), resumedFor: map[int64]bool{}}
	endpoints, timeout := c.endpoints(), machine.ElectionTimeout()
	if rand.N(4) > 0 {
		endpoints = endpoints[machine.ID%len(endpoints):][:1]
	}
	c.etcd, err = clientv3.New(clientv3.Config{Endpoints: endpoints, Logger: zap.NewNop(), DialOptions: []grpc.DialOption{
		grpc.WithConnectParams(grpc.ConnectParams{
			Backoff: backoff.Config{BaseDelay: timeout / 4, Multiplier: 1.5, MaxDelay: timeout}, MinConnectTimeout: 4 * timeout,
		}),
		// A window that grows would hide a slow reader from the server for longer than a run lasts.
		grpc.WithInitialWindowSize(64 << 10),
		grpc.WithChainStreamInterceptor(c.interceptWatches),
	}})
	return c, err
}

func (c *client) endpoints() (all []string) {
	for _, id := range slices.Concat(c.machine.Voters, c.machine.Observers) {
		all = append(all, clientURL(id).Host)
	}
	return all
}

// check reads all keys, and changes each one. All open watches must then get that far.
func (c *client) check(call *kit.Call) error {
	err := c.awaitMember(call)
	if err == nil {
		err = c.run(call, step{kind: read, span: allKeys})
	}
	if err == nil && slices.ContainsFunc(c.watches, (*watch).isOpen) {
		err = c.awaitWatches(call)
	}
	return err
}

// anyRevision prefers the two ends of the kept history, and their neighbours.
func (c *client) anyRevision() int64 {
	near, far := pick[int64](0, 0, 0, 0, -1, 1), rand.Int64N(1<<rand.N(7))
	newest, oldest := c.newest.value, cmp.Or(c.oldest, 1)
	return max(1, pick(newest+near, newest+near, oldest+near, oldest+near, newest-far, newest+far))
}

func pick[T any](among ...T) T { return among[rand.N(len(among))] }
