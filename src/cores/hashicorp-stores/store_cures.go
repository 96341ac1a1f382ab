// The cures of the findings that need the real stores. cures.go says what a cure is.

package main

import (
	"path"

	"github.com/hashicorp/raft-wal/segment"
	"github.com/hashicorp/raft-wal/types"
	"kraftbed/kit"
)

const (
	unsealLastSegment  = "unseal_last_segment"
	syncLastSegment    = "sync_last_segment"
	syncSnapshotFolder = "sync_snapshot_folder"
)

var storeCures = []string{unsealLastSegment, syncLastSegment, syncSnapshotFolder}

// segments is raft-wal's default SegmentFiler, unless a cure is on.
type segments struct {
	types.SegmentFiler
	node *kit.Node
}

func (s segments) RecoverTail(info types.SegmentInfo) (types.SegmentWriter, error) {
	tail, err := s.SegmentFiler.RecoverTail(info)
	if err != nil {
		return nil, err
	}
	if s.node.IsOn(unsealLastSegment) {
		// A full segment takes one more append, which seals it again and starts the next one.
		*field[uint64](tail, "writer", "indexStart") = 0
	}
	// The first entry is that of bootstrap, which has synced it.
	if s.node.IsOn(syncLastSegment) && tail.LastIndex() != 1 {
		s.node.File(path.Join(logFolder, segment.FileName(info))).Sync()
		s.node.File(logFolder).Sync()
	}
	return tail, nil
}

// syncSnapshotNames makes the names of a snapshot's two files durable, before its folder is renamed.
func (s *store) syncSnapshotNames(id string) {
	if s.node.IsOn(syncSnapshotFolder) {
		s.node.File(path.Join(snapshotFolder, id+".tmp")).Sync()
	}
}
