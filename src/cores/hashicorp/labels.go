// Labels for the bytes that NetworkTransport writes. A request is a byte for its type and a MessagePack map.
// A response is the text of an error and a map.

package main

import (
	"github.com/hashicorp/go-msgpack/v2/codec"
	"kraftbed/kit"
)

const (
	heartbeat       kit.Kind = "heartbeat"
	installSnapshot kit.Kind = "snapshot"
	snapshotData    kit.Kind = "snapshot_data"
	timeoutNow      kit.Kind = "timeout_now"
)

// requestKinds is indexed by the first byte of a request.
var requestKinds = []kit.Kind{kit.AppendRequest, kit.VoteRequest, installSnapshot, timeoutNow, kit.PreVoteRequest}

var responseKinds = map[kit.Kind]kit.Kind{
	kit.AppendRequest:  kit.AppendResponse,
	kit.VoteRequest:    kit.VoteResponse,
	kit.PreVoteRequest: kit.PreVoteResponse,
	heartbeat:          "heartbeat_response",
	installSnapshot:    "snapshot_response",
	snapshotData:       "snapshot_response",
	timeoutNow:         "timeout_now_done",
}

// fields are those that labels need, of all types of messages.
type fields struct {
	Term, PrevLogEntry, LeaderCommitIndex, LastLogIndex, LastLogTerm uint64
	Entries                                                          []struct{}
	Success, Granted                                                 bool
}

// requests follows the writes to one connection.
type requests struct {
	begun      []byte // A request that is larger than the transport's buffer takes several writes.
	isSnapshot bool   // The rest of the connection carries the snapshot.
}

func (r *requests) label(written []byte) kit.Label {
	if r.isSnapshot {
		return kit.Label{Kind: snapshotData}
	}
	var f fields
	if r.begun = append(r.begun, written...); decode(r.begun[1:], &f) != nil {
		return kit.Label{Kind: "request_part"}
	}
	kind := requestKinds[r.begun[0]]
	r.begun, r.isSnapshot = r.begun[:0], kind == installSnapshot
	if kind != kit.AppendRequest {
		return kit.Label{Kind: kind, Term: f.Term, LastIndex: f.LastLogIndex, LastTerm: f.LastLogTerm}
	}
	last := f.PrevLogEntry + uint64(len(f.Entries))
	if last == 0 && f.LeaderCommitIndex == 0 {
		return kit.Label{Kind: heartbeat, Term: f.Term}
	}
	return kit.Label{
		Kind: kind, Term: f.Term, PrevIndex: f.PrevLogEntry, LastIndex: last, CommitIndex: f.LeaderCommitIndex,
	}
}

// labelResponse confirms the entries of the request, because the leader takes a success to mean that.
func labelResponse(request kit.Label, written []byte) kit.Label {
	var failure string
	var f fields
	check(decode(written, &failure, &f))
	isOK := failure == "" && (f.Success || f.Granted)
	return kit.Label{Kind: responseKinds[request.Kind], Term: f.Term, OK: isOK, LastIndex: request.LastIndex}
}

// All nodes share it, because it is costly to make. It keeps nothing from one call to the next.
var decoder = codec.NewDecoderBytes(nil, new(codec.MsgpackHandle))

func decode(data []byte, values ...any) error {
	decoder.ResetBytes(data)
	for _, value := range values {
		if err := decoder.Decode(value); err != nil {
			return err
		}
	}
	return nil
}
