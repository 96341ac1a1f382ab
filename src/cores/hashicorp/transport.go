// The library's NetworkTransport on the kit's connections.

package main

import (
	"io"
	"net"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
	"kraftbed/kit"
)

// A transport shows each request to the cures before the library gets it. Without a cure it changes nothing.
type transport struct {
	*raft.NetworkTransport
	server   *server
	requests chan raft.RPC
}

const pooledConnsMax = 3

func newTransport(s *server, logger hclog.Logger) *transport {
	config := &raft.NetworkTransportConfig{
		Stream:                  streams{s.node.Listen(), s.node},
		Logger:                  logger,
		MaxPool:                 pooledConnsMax,
		MaxRPCsInFlight:         s.node.Number("rpcs_in_flight", raft.DefaultMaxRPCsInFlight),
		Timeout:                 s.node.RequestTimeout(),
		MsgpackUseNewTimeFormat: true,
	}
	if s.node.IsOn("address_provider") {
		config.ServerAddressProvider = addressProvider{}
	}
	network := raft.NewNetworkTransportWithConfig(config)
	t := &transport{network, s, make(chan raft.RPC)}
	go func() {
		for rpc := range network.Consumer() {
			if !s.intercepts(rpc) {
				t.requests <- rpc
			}
		}
	}()
	return t
}

func (t *transport) Consumer() <-chan raft.RPC { return t.requests }

func (t *transport) SetHeartbeatHandler(fastPath func(raft.RPC)) {
	t.NetworkTransport.SetHeartbeatHandler(func(rpc raft.RPC) {
		if request := rpc.Command.(*raft.AppendEntriesRequest); t.server.queuesHeartbeat(request) {
			t.requests <- rpc
		} else {
			t.server.noteFastHeartbeat(request)
			fastPath(rpc)
		}
	})
}

func (t *transport) RequestVote(
	id raft.ServerID, to raft.ServerAddress, request *raft.RequestVoteRequest, response *raft.RequestVoteResponse,
) error {
	t.server.fitTimeoutToDisk()
	err := t.server.retried(func() error { return t.NetworkTransport.RequestVote(id, to, request, response) })
	response.Granted = response.Granted && !t.server.dropsVote(request)
	return err
}

func (t *transport) AppendEntries(
	id raft.ServerID, to raft.ServerAddress, request *raft.AppendEntriesRequest, response *raft.AppendEntriesResponse,
) error {
	if t.server.isSilenced() {
		return errDiskHangs
	}
	// The library uses the response again for its next call.
	hasSucceeded := false
	t.server.noteCall(id, &hasSucceeded)
	err := t.NetworkTransport.AppendEntries(id, to, request, response)
	hasSucceeded = err == nil && response.Success
	return err
}

func (t *transport) InstallSnapshot(
	id raft.ServerID, to raft.ServerAddress,
	request *raft.InstallSnapshotRequest, response *raft.InstallSnapshotResponse, data io.Reader,
) error {
	t.server.noteCall(id, &response.Success)
	return t.NetworkTransport.InstallSnapshot(id, to, request, response, data)
}

type addressProvider struct{}

func (addressProvider) ServerAddr(id raft.ServerID) (raft.ServerAddress, error) {
	return addressOf(nodeOf(id)), nil
}

// streams is the transport's StreamLayer.
type streams struct {
	*kit.Listener
	node *kit.Node
}

func (s streams) Addr() net.Addr { return &net.UnixAddr{Name: string(addressOf(s.node.ID))} }

func (s streams) Dial(address raft.ServerAddress, timeout time.Duration) (net.Conn, error) {
	conn, err := s.node.Dial(nodeOf(address), timeout)
	if err != nil {
		return nil, err
	}
	conn.Describe = new(requests).label
	return &dialed{Conn: conn}, nil
}

func (s streams) Accept() (net.Conn, error) {
	accepted, err := s.Listener.Accept()
	if conn, isOpen := accepted.(*kit.Conn); isOpen {
		conn.Describe = func(response []byte) kit.Label { return labelResponse(conn.LastRead(), response) }
	}
	return accepted, err
}
