// The cures of the findings that need the real stores. cures.go says what a cure is.

package main

import (
	"math"
	"path"

	"github.com/hashicorp/raft-wal/segment"
	"github.com/hashicorp/raft-wal/types"
)

var (
	unsealLastSegment  = newCure("unseal_last_segment", "sealed_segment_refuses_appends")
	syncLastSegment    = newCure("sync_last_segment", "reopened_segment_not_synced")
	syncFoundDatabase  = newCure("sync_found_database", "reopened_database_not_synced")
	syncSnapshotFolder = newCure("sync_snapshot_folder", "snapshot_files_not_synced")
)

// These stores keep no commit index, so this cure never has to act.
var _ = limitReplay

// segments is raft-wal's default SegmentFiler, unless a cure is on.
type segments struct {
	types.SegmentFiler
	store *store
	isNew bool // This process has created and synced the log.
}

func (s segments) RecoverTail(info types.SegmentInfo) (types.SegmentWriter, error) {
	tail, err := s.SegmentFiler.RecoverTail(info)
	if err != nil {
		return nil, err
	}
	if isSealed, _, _ := tail.Sealed(); isSealed && s.store.cures(unsealLastSegment, "refuse all appends") {
		// A full segment takes one more append, which seals it again and starts the next one.
		*field[uint64](tail, "writer", "indexStart") = 0
	}
	file := s.store.node.File(path.Join(logFolder, segment.FileName(info)))
	isUnsynced := !s.isNew && (file.HasUnsyncedName() || file.InheritsUnsynced(math.MaxInt))
	if isUnsynced && s.store.cures(syncLastSegment, "rely on a segment that no sync has covered") {
		file.Sync()
		s.store.node.File(logFolder).Sync()
	}
	return tail, nil
}

// syncDatabase acts after a kill between the write and the sync of one of bbolt's two meta pages.
func (s *store) syncDatabase() {
	const metaBytes = 2 * 4096
	if s.database.InheritsUnsynced(metaBytes) && s.cures(syncFoundDatabase, "rely on a commit that no sync has covered") {
		s.database.Sync()
	}
}

// syncSnapshotNames makes the names of a snapshot's two files durable, before its folder is renamed. Each snapshot
// has the cause: FileSnapshotStore goes on to sync its new name, and to remove an older one.
func (s *store) syncSnapshotNames(id string) {
	if s.cures(syncSnapshotFolder, "rely on a snapshot whose files have no durable names") {
		s.node.File(path.Join(snapshotFolder, id+".tmp")).Sync()
	}
}

// syncFoundSnapshot acts after a kill between the rename of a snapshot's folder and the sync of that name.
func (s *store) syncFoundSnapshot(id string) {
	if s.node.File(path.Join(snapshotFolder, id)).HasUnsyncedName() &&
		s.cures(syncSnapshotFolder, "start from a snapshot whose folder has no durable name") {
		s.node.File(snapshotFolder).Sync()
	}
}
