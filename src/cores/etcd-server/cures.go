// The workarounds of the findings in known/all.json. They use only etcd's files, its public functions and its log.

package main

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"reflect"
	"slices"

	"go.uber.org/zap"

	"kraftbed/kit"
)

const (
	repeatNewestSnapshot = "repeat_newest_snapshot"
	discardEmptyMember   = "discard_empty_member"
	discardFirstDB       = "discard_first_db"
	defragmentDirectly   = "defragment_directly"
	syncNewFolders       = "sync_new_folders"
	syncInstalledDB      = "sync_installed_db"
	syncWALFolder        = "sync_wal_folder"
	syncEachPurge        = "sync_each_purge"
)

var cures = map[string]kit.Setting{
	repeatNewestSnapshot: kit.Off(), discardEmptyMember: kit.Off(), discardFirstDB: kit.Off(),
	syncInstalledDB: kit.Off(), syncWALFolder: kit.Off(), syncEachPurge: kit.Off(),
	// Without these, about every second run would end in their findings.
	defragmentDirectly: kit.On(), syncNewFolders: kit.On(),
}

const (
	memberFolder = dataFolder + "/member"
	walFolder    = memberFolder + "/wal"
	snapFolder   = memberFolder + "/snap"
)

// cureFiles runs before etcd starts. It reads quietly, so that a run without the cause keeps its schedule.
func cureFiles(node *kit.Node) error {
	if node.IsOn(discardEmptyMember) && isEmptyMember(node) || node.IsOn(discardFirstDB) && hasOnlyDatabase() {
		return os.RemoveAll(memberFolder)
	}
	if node.IsOn(repeatNewestSnapshot) {
		return putNewestSnapshotLast(node)
	}
	return nil
}

// cureAt runs in the goroutine that logs this message.
func cureAt(message string, node *kit.Node) {
	switch {
	case message == "starting local member" && node.IsOn(syncNewFolders):
		syncFolders(node, walFolder, snapFolder, dataFolder, "/")
	case message == "opened backend db" && node.IsOn(syncInstalledDB):
		syncFolders(node, snapFolder)
	case message == "restarting local member" && node.IsOn(syncWALFolder) && endsWithNewSegment(),
		message == "purged" && node.IsOn(syncEachPurge):
		syncFolders(node, walFolder)
	}
}

func syncFolders(node *kit.Node, names ...string) {
	for _, name := range names {
		folder, err := os.Open(name)
		if err == nil {
			err = errors.Join(folder.Sync(), folder.Close())
		}
		if err != nil {
			node.Crash(err.Error())
		}
	}
}

// endsWithNewSegment is true if the last segment of the WAL has only the records that etcd writes before its rename.
func endsWithNewSegment() bool {
	const headerBytesMax = 128
	segments, _ := filepath.Glob(walFolder + "/*.wal")
	content, err := os.ReadFile(slices.Max(segments))
	return err == nil && len(bytes.TrimRight(content, "\x00")) <= headerBytesMax
}

func hasOnlyDatabase() bool {
	_, database := os.Stat(snapFolder + "/db")
	_, log := os.Stat(walFolder)
	return database == nil && errors.Is(log, os.ErrNotExist)
}

// isEmptyMember is true if the WAL has no term. The member has then neither voted nor acknowledged an entry.
func isEmptyMember(node *kit.Node) (isEmpty bool) {
	if snapshots := snapshotsIn(node, walSnapshots); len(snapshots) == 1 {
		node.Quietly(func() {
			state, err := verifyWAL(zap.NewNop(), walFolder, snapshots[0])
			isEmpty = err == nil && number(state, "Term") == 0
		})
	}
	return isEmpty
}

// putNewestSnapshotLast appends the record of the newest snapshot again, if an older one follows it in the WAL.
func putNewestSnapshotLast(node *kit.Node) error {
	snapshots, newest := snapshotsIn(node, walSnapshots), 0
	for i := range snapshots {
		if number(snapshots[i], "Index") >= number(snapshots[newest], "Index") {
			newest = i
		}
	}
	if newest >= len(snapshots)-1 {
		return nil
	}
	repairWAL(zap.NewNop(), walFolder)
	log, err := openWAL(zap.NewNop(), walFolder, snapshots[newest])
	if err != nil {
		return err
	}
	if _, _, _, err = log.ReadAll(); err == nil {
		err = log.SaveSnapshot(snapshots[newest])
	}
	return errors.Join(err, log.Close())
}

// snapshotsIn returns no records for a missing or unreadable WAL, with which etcd itself deals.
func snapshotsIn[Record any](node *kit.Node, read func(*zap.Logger, string) ([]Record, error)) (records []Record) {
	node.Quietly(func() { records, _ = read(zap.NewNop(), walFolder) })
	return records
}

// number reads a public field of a record. From etcd 3.7 on, records and fields are pointers.
func number(record any, name string) uint64 {
	if field := reflect.Indirect(reflect.Indirect(reflect.ValueOf(record)).FieldByName(name)); field.IsValid() {
		return field.Uint()
	}
	return 0
}

func (s *store) defragmentWithoutClient() error {
	if server, can := any(s.etcd.Server).(interface{ Defragment() error }); can {
		return server.Defragment()
	}
	return s.etcd.Server.Backend().Defrag()
}
