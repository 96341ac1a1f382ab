//go:build gogo

package main

import pb "go.etcd.io/raft/v3/raftpb"

// The names of api.go, for versions before 3.7, whose messages are made by gogo/protobuf.
type (
	entry     = pb.Entry
	hardState = pb.HardState
	confState = pb.ConfState
	snapshot  = pb.Snapshot
	change    = pb.ConfChangeSingle
)

const folderVersion = "3.6.x"

func get[T any](field T) T { return field }

func set[T any](value T) T { return value }

func pass[T any](message *T) T { return *message }

func pointer[T any](message T) *T { return &message }

func newChange(kind pb.ConfChangeType, id uint64) change { return change{Type: kind, NodeID: id} }

func asVersion1(c change) pb.ConfChangeI { return pb.ConfChange{Type: c.Type, NodeID: c.NodeID} }

func changedNode(c change) uint64 { return c.NodeID }

func marshal(message interface{ Marshal() ([]byte, error) }) ([]byte, error) {
	return message.Marshal()
}

func unmarshal(bytes []byte, message interface{ Unmarshal([]byte) error }) error {
	return message.Unmarshal(bytes)
}
