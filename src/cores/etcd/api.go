//go:build !gogo

package main

import (
	pb "go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
)

// From version 3.7 on, the library passes its messages as pointers, and so are their fields. Before, both were values. This file
// and api_gogo.go hide the difference.
type (
	entry     = *pb.Entry
	hardState = *pb.HardState
	confState = *pb.ConfState
	snapshot  = *pb.Snapshot
	change    = *pb.ConfChangeSingle
)

// folderVersion stands for the version of sources in a folder, which name none.
const folderVersion = "3.7.x"

// get reads a field.
func get[T any](field *T) (value T) {
	if field != nil {
		value = *field
	}
	return value
}

// set makes a field.
func set[T any](value T) *T { return &value }

// pass makes a message as the library takes it.
func pass[T any](message *T) *T { return message }

// pointer points to a message that the library has passed.
func pointer[T any](message *T) *T { return message }

func newChange(kind pb.ConfChangeType, id uint64) change {
	return &pb.ConfChangeSingle{Type: &kind, NodeId: &id}
}

func asVersion1(c change) pb.ConfChangeI { return &pb.ConfChange{Type: c.Type, NodeId: c.NodeId} }

func changedNode(c change) uint64 { return c.GetNodeId() }

func marshal(message proto.Message) ([]byte, error) {
	return proto.MarshalOptions{Deterministic: true}.Marshal(message)
}

func unmarshal(bytes []byte, message proto.Message) error { return proto.Unmarshal(bytes, message) }
