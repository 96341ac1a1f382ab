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
	server *server
}

func newTransport(s *server, logger hclog.Logger) *transport {
	config := &raft.NetworkTransportConfig{
		Stream:                  streams{s.node.Listen(), s.node},
		Logger:                  logger,
		MaxPool:                 s.node.Number("pooled_connections", 3),
		MaxRPCsInFlight:         s.node.Number("rpcs_in_flight", raft.DefaultMaxRPCsInFlight),
		Timeout:                 s.node.RequestTimeout(),
		MsgpackUseNewTimeFormat: true,
	}
	if s.node.IsOn("address_provider") {
		config.ServerAddressProvider = addressProvider{}
	}
	network := raft.NewNetworkTransportWithConfig(config)
	t := &transport{network, s}
	go func() {
		for rpc := range network.Consumer() {
			if !s.skipsOlderSnapshot(rpc) && !s.drainsOldSnapshot(rpc) {
				s.loop.offer(rpc)
			}
		}
	}()
	return t
}

// beforeRequest runs on the library's main goroutine. The cures may change the request.
func (s *server) beforeRequest(request any) {
	switch request := request.(type) {
	case *raft.AppendEntriesRequest:
		// A lone voter asks for no vote. Refused as a leader, it campaigns in the term after its own.
		s.stopUsingUpTerms(nodeOf(request.ID), request.Term+1)
		if request.Term >= s.raft.CurrentTerm() {
			s.limitCommitToRequest(request)
			s.skipEntriesOfSnapshot(request)
		}
	case *raft.RequestVoteRequest:
		s.beforeVote(&request.RPCHeader, request.Term, request.LastLogTerm, request.LastLogIndex)
	case *raft.RequestPreVoteRequest:
		s.beforeVote(&request.RPCHeader, request.Term, request.LastLogTerm, request.LastLogIndex)
	case *raft.InstallSnapshotRequest:
		s.mayKeepLeader = s.mayKeepLeader || s.raft.State() == raft.Candidate
	case *raft.TimeoutNowRequest:
		s.beforeTimeoutNow(request)
	}
}

func (t *transport) Consumer() <-chan raft.RPC { return t.server.loop.requests }

func (t *transport) SetHeartbeatHandler(fastPath func(raft.RPC)) {
	t.NetworkTransport.SetHeartbeatHandler(func(rpc raft.RPC) { t.server.onHeartbeat(rpc, fastPath) })
}

func (t *transport) RequestPreVote(
	id raft.ServerID, to raft.ServerAddress, request *raft.RequestPreVoteRequest, response *raft.RequestPreVoteResponse,
) error {
	if err := t.server.reach(id, to); err != nil {
		return err
	}
	err := t.NetworkTransport.RequestPreVote(id, to, request, response)
	if response.Granted {
		t.server.suspendElectionTimer()
	}
	t.server.withholdLatePreVote(request, response)
	return err
}

func (t *transport) RequestVote(
	id raft.ServerID, to raft.ServerAddress, request *raft.RequestVoteRequest, response *raft.RequestVoteResponse,
) error {
	if err := t.server.reach(id, to); err != nil {
		return err
	}
	err := t.requestVote(id, to, request, response)
	t.server.withholdLateVote(request, response)
	return err
}

func (t *transport) TimeoutNow(
	id raft.ServerID, to raft.ServerAddress, request *raft.TimeoutNowRequest, response *raft.TimeoutNowResponse,
) error {
	if err := t.server.reach(id, to); err != nil {
		return err
	}
	if t.server.isTransferEarly(nodeOf(id)) {
		return errNotCaughtUp
	}
	return t.NetworkTransport.TimeoutNow(id, to, request, response)
}

func (t *transport) AppendEntries(
	id raft.ServerID, to raft.ServerAddress, request *raft.AppendEntriesRequest, response *raft.AppendEntriesResponse,
) error {
	if t.server.isSilenced() {
		return errDiskHangs
	}
	if err := t.server.reachFollower(id, to, request.Term); err != nil {
		return err
	}
	begun := t.server.beginAppend(id, request)
	err := t.NetworkTransport.AppendEntries(id, to, request, response)
	if err == nil && response.Success {
		t.server.noteAnswer(begun, time.Now())
	}
	if err == nil && !response.Success && t.server.dropsOldRefusal(begun, response.Term) {
		return errOldRefusal
	}
	return err
}

func (t *transport) InstallSnapshot(
	id raft.ServerID, to raft.ServerAddress,
	request *raft.InstallSnapshotRequest, response *raft.InstallSnapshotResponse, data io.Reader,
) error {
	if err := t.server.reachFollower(id, to, request.Term); err != nil {
		return err
	}
	begun := call{nodeOf(id), request.Term, request.LastLogIndex, t.server.nextMoment()}
	err := t.NetworkTransport.InstallSnapshot(id, to, request, response, data)
	if err == nil && response.Success {
		t.server.noteAnswer(begun, time.Now())
	}
	if err == nil && !response.Success && t.server.dropsOldRefusal(begun, response.Term) {
		return errOldRefusal
	}
	return err
}

type addressProvider struct{}

func (addressProvider) ServerAddr(id raft.ServerID) (raft.ServerAddress, error) {
	return firstAddressOf(nodeOf(id)), nil
}

// streams is the transport's StreamLayer.
type streams struct {
	*kit.Listener
	node *kit.Node
}

func (s streams) Addr() net.Addr { return &net.UnixAddr{Name: string(firstAddressOf(s.node.ID))} }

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
