// The cures of the findings that need the real stores. cures.go says what a cure is.

package main

import (
	"errors"
	"path"

	"github.com/hashicorp/raft-wal/segment"
	"github.com/hashicorp/raft-wal/types"
	"kraftbed/kit"
)

const (
	keepLogBehindSnapshot = "keep_log_behind_snapshot"
	unsealLastSegment     = "unseal_last_segment"
	syncLastSegment       = "sync_last_segment"
	syncSnapshotFolder    = "sync_snapshot_folder"
)

var storeCures = []string{keepLogBehindSnapshot, unsealLastSegment, syncLastSegment, syncSnapshotFolder}

// keepsLogBehindSnapshot makes the library compact a log that continues the installed snapshot, and not delete it.
func (s *store) keepsLogBehindSnapshot() bool {
	newest := s.newestSnapshot()
	return s.node.IsOn(keepLogBehindSnapshot) && s.last > newest.Index &&
		(s.first > newest.Index || s.logs[newest.Index].Term == newest.Term)
}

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

// isOvertaken completes skip_older_snapshots, for a request that has waited while the node stored later entries.
func (s *sink) isOvertaken() bool {
	return s.server.node.IsOn(skipOlderSnapshots) && !s.isOwn && s.meta.Index < s.server.shown.CommitIndex
}

var errOvertaken = errors.New("the node has committed entries behind this snapshot")
