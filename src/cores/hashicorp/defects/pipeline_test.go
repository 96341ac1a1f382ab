// A defect that needs the library's NetworkTransport. Its connections are pipes in memory.

package defects

import (
	"io"
	"net"
	"testing"
	"time"

	"github.com/hashicorp/raft"
)

// pipelineDecode returns at a refusal. If the select of pipelineReplicate then picks a new entry, the append waits for
// ever for a reader of the responses. That choice is random, so the test has many rounds.
func TestFailedPipelineBlocksReplication(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		cl := &cluster{T: t}
		network := map[raft.ServerAddress]chan net.Conn{"a": make(chan net.Conn), "b": make(chan net.Conn)}
		members := raft.Configuration{
			Servers: []raft.Server{{ID: "a", Address: "a"}, {ID: "b", Address: "b", Suffrage: raft.Nonvoter}},
		}
		a, b := cl.add("a", options{}), cl.add("b", options{})
		for _, n := range cl.nodes {
			stream := pipes{n.address(), network, make(chan struct{})}
			transport := raft.NewNetworkTransport(stream, 3, 10*time.Second, io.Discard)
			cl.must(raft.BootstrapCluster(n.config, n.store, n.store, n.snapshots, transport, members))
			var err error
			n.Raft, err = raft.NewRaft(n.config, &raft.MockFSM{}, slowLog{n.store, n}, n.store, n.snapshots, transport)
			cl.must(err)
			defer transport.CloseStreams()
		}
		cl.elect(a)
		for range 100 {
			cl.lose(event{kind: logWrite, from: b})
			for range 3 {
				a.commit("in an append of its own")
			}
			time.Sleep(time.Second)
			cl.heal()

			if !eventually(func() bool { return b.LastIndex() == a.LastIndex() }) {
				cl.Fatalf("b gets no entry for %v: its log ends at %d, the leader's at %d",
					patience, b.LastIndex(), a.LastIndex())
			}
		}
		cl.shutdown()
	})
}

// slowLog takes a while to fail.
type slowLog struct {
	raft.LogStore
	node *node
}

func (s slowLog) StoreLog(log *raft.Log) error { return s.StoreLogs([]*raft.Log{log}) }

func (s slowLog) StoreLogs(logs []*raft.Log) error {
	if err := s.node.cluster.pass(event{kind: logWrite, from: s.node}); err != nil {
		time.Sleep(10 * time.Millisecond)
		return err
	}
	return s.LogStore.StoreLogs(logs)
}

// pipes is the StreamLayer of one node.
type pipes struct {
	address  raft.ServerAddress
	incoming map[raft.ServerAddress]chan net.Conn
	closed   chan struct{}
}

func (p pipes) Dial(to raft.ServerAddress, _ time.Duration) (net.Conn, error) {
	near, far := net.Pipe()
	p.incoming[to] <- far
	return near, nil
}

func (p pipes) Accept() (net.Conn, error) {
	select {
	case conn := <-p.incoming[p.address]:
		return conn, nil
	case <-p.closed:
		return nil, net.ErrClosed
	}
}

func (p pipes) Addr() net.Addr { return &net.UnixAddr{Name: string(p.address)} }

func (p pipes) Close() error {
	close(p.closed)
	return nil
}
