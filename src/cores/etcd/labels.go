package main

import (
	"strings"

	pb "go.etcd.io/raft/v3/raftpb"
)

// label tells the simulator the meaning of the message that is sent next. An index of etcd is the offset behind its entry.
func label(m *pb.Message, out *output) {
	index, ok := get(m.Index), !get(m.Reject)
	begin := func(kind string) *output { return out.tell("label").word("kind", kind).number("epoch", get(m.Term)) }
	switch kind := get(m.Type); kind {
	case pb.MsgVote:
		begin("vote_request").number("end", index).number("last_epoch", get(m.LogTerm))
	case pb.MsgVoteResp:
		begin("vote_response").truth("ok", ok)
	case pb.MsgPreVote:
		begin("pre_vote_request").number("end", index).number("last_epoch", get(m.LogTerm))
	case pb.MsgPreVoteResp:
		begin("pre_vote_response").truth("ok", ok)
	case pb.MsgApp:
		begin("append_request").number("from", index).number("end", index+uint64(len(m.Entries))).
			number("last_epoch", get(m.LogTerm)).number("high_watermark", get(m.Commit))
	case pb.MsgSnap:
		begin("Snap").number("end", get(m.Snapshot.Metadata.Index))
	case pb.MsgTimeoutNow:
		begin("timeout_now")
	case pb.MsgAppResp:
		begin("append_response").truth("ok", ok).number("end", index)
	case pb.MsgProp, pb.MsgReadIndex:
		out.tell("label").word("kind", strings.TrimPrefix(pb.MessageType_name[int32(kind)], "Msg"))
	default:
		// The end 0 says that the message has no entries.
		begin(strings.TrimPrefix(pb.MessageType_name[int32(kind)], "Msg")).number("end", 0)
	}
	out.end()
}
