package main

import (
	"strings"

	pb "go.etcd.io/raft/v3/raftpb"
)

// label tells the simulator the meaning of the message that is sent next. An index of etcd is the offset behind its entry.
func label(m *pb.Message, out *output) {
	index, ok := get(m.Index), !get(m.Reject)
	begin := func(kind string) *output { return out.Begin("label").Text("kind", kind).Number("epoch", get(m.Term)) }
	switch kind := get(m.Type); kind {
	case pb.MsgVote:
		begin("vote_request").Number("end", index).Number("last_epoch", get(m.LogTerm))
	case pb.MsgVoteResp:
		begin("vote_response").Bool("ok", ok)
	case pb.MsgPreVote:
		begin("pre_vote_request").Number("end", index).Number("last_epoch", get(m.LogTerm))
	case pb.MsgPreVoteResp:
		begin("pre_vote_response").Bool("ok", ok)
	case pb.MsgApp:
		begin("append_request").Number("from", index).Number("end", index+uint64(len(m.Entries))).
			Number("last_epoch", get(m.LogTerm)).Number("high_watermark", get(m.Commit))
	case pb.MsgSnap:
		begin("Snap").Number("end", get(m.Snapshot.Metadata.Index))
	case pb.MsgTimeoutNow:
		begin("timeout_now")
	case pb.MsgTransferLeader:
		begin("transfer_request")
	case pb.MsgAppResp:
		begin("append_response").Bool("ok", ok).Number("end", index)
	case pb.MsgProp, pb.MsgReadIndex:
		out.Begin("label").Text("kind", strings.TrimPrefix(pb.MessageType_name[int32(kind)], "Msg"))
	default:
		// The end 0 says that the message has no entries.
		begin(strings.TrimPrefix(pb.MessageType_name[int32(kind)], "Msg")).Number("end", 0)
	}
	out.End()
}
