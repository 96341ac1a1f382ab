package main

import (
	"testing"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

func TestCommitIndexIsSyncedOnlyBeforeResponses(t *testing.T) {
	write := &pb.Message{To: set(raft.LocalAppendThread)}
	for _, hasResponse := range []bool{false, true} {
		if hasResponse {
			write.Responses = append(write.Responses, pass(&pb.Message{Type: set(pb.MsgAppResp)}))
		}
		ready := &raft.Ready{HardState: pass(&pb.HardState{Commit: set(uint64(1))})}
		ready.Messages = append(ready.Messages, pass(write))
		n := &node{out: &output{}, settings: map[string]any{"async_storage": true}}
		if isSynced := n.beginSync(ready, false); isSynced != hasResponse {
			t.Errorf("has a response: %t, is synced: %t", hasResponse, isSynced)
		}
	}
}
