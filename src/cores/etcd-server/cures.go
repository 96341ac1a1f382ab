// The workarounds of the findings in known/all.json. Each acts only at its cause, and reports that. They use etcd's
// files, its public functions and its log, and ask the kit what is not durable.

package main

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"reflect"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"go.uber.org/zap"

	"kraftbed/kit"
)

const (
	repeatNewestSnapshot = "repeat_newest_snapshot"
	discardEmptyMember   = "discard_empty_member"
	discardFirstDB       = "discard_first_db"
	defragmentDirectly   = "defragment_directly"
	refuseAfterRemoval   = "refuse_after_removal"
	syncReopenedDB       = "sync_reopened_db"
	syncReopenedWAL      = "sync_reopened_wal"
	syncNewFolders       = "sync_new_folders"
	syncInstalledDB      = "sync_installed_db"
	syncWALFolder        = "sync_wal_folder"
	syncEachPurge        = "sync_each_purge"
	awaitOlderSnapshot   = "await_older_snapshot"
	dropAtRemoval        = "drop_at_removal"
	dropEarlyProgress    = "drop_early_progress"
	resumeForPrevKV      = "resume_for_prev_kv"
	skipEmptyHash        = "skip_empty_hash"
)

// cures has the finding of each switch, and what a node would do without it.
var cures = map[string]struct{ finding, would string }{
	repeatNewestSnapshot: {"older_snapshot_prevents_start", "start from a snapshot that is not its newest"},
	discardEmptyMember:   {"first_start_leaves_no_members", "start from a WAL without members"},
	discardFirstDB:       {"first_start_tears_database", "open a database whose first write is torn"},
	defragmentDirectly:   {"embedded_defragment_panics", "panic in Defragment"},
	refuseAfterRemoval:   {"removed_member_panics", "use its database after its removal has closed it"},
	syncReopenedDB:       {"reopened_database_not_synced", "reuse pages that the database on its disk still needs"},
	syncReopenedWAL:      {"reopened_wal_not_synced", "rely on records of its WAL that are not durable"},
	syncNewFolders:       {"new_folders_not_synced", "write to a WAL whose path is not durable"},
	syncInstalledDB:      {"installed_database_not_synced", "take a snapshot while the name of its database is not durable"},
	syncWALFolder:        {"reopened_segment_not_synced", "fill a segment whose name is not durable"},
	syncEachPurge:        {"purge_leaves_gap", "read a purged segment, and fail at the gap behind it"},
	awaitOlderSnapshot:   {"waiting_snapshot_deleted", "delete a snapshot that it has yet to install"},
	dropAtRemoval:        {"request_at_removal_panics", "panic in a request that arrives while it applies its own removal"},
	dropEarlyProgress:    {"progress_precedes_events", "pass a progress notification to a watch that is newer"},
	resumeForPrevKV:      {"first_events_lack_prev_kv", "get events without the previous values that it has asked for"},
	skipEmptyHash:        {"empty_store_hash_differs", "get two hashes for a revision without keys"},
}

func cureSetting(cure string) kit.Setting {
	// Without these, about every second run that can meet their findings would end there.
	if cure == defragmentDirectly || cure == refuseAfterRemoval || cure == syncNewFolders {
		return kit.On()
	}
	return kit.Off()
}

func report(node *kit.Node, cure string) {
	text := fmt.Sprintf("node %d would %s", node.ID, cures[cure].would)
	if cure == dropEarlyProgress || cure == resumeForPrevKV || cure == skipEmptyHash {
		text = "a client would " + cures[cure].would
	}
	node.Cured(kit.Cure{Switch: cure, Finding: cures[cure].finding, Text: text})
}

const (
	memberFolder = dataFolder + "/member"
	walFolder    = memberFolder + "/wal"
	snapFolder   = memberFolder + "/snap"
	database     = snapFolder + "/db"

	// A database of bbolt begins with two meta pages. Its first write has two more pages.
	pageBytes, metaPages, firstPages = 4096, 2, 4
)

// cureFiles runs before etcd starts. It reads quietly, so that a run without the cause keeps its schedule.
func cureFiles(node *kit.Node) error {
	switch {
	case node.IsOn(discardEmptyMember) && isEmptyMember(node):
		report(node, discardEmptyMember)
		// The database goes first, because only the WAL shows the cause again after a crash.
		if err := errors.Join(os.RemoveAll(snapFolder), syncFile(memberFolder)); err != nil {
			return err
		}
		return os.RemoveAll(walFolder)
	case node.IsOn(discardFirstDB) && len(segments(node)) == 0 && isTorn(node.File(database).ContentAtStart()):
		report(node, discardFirstDB)
		return os.Remove(database)
	}
	// A sync after each purge would change most runs. Completing the purge here has the same result.
	if purged := beforeLastGap(segments(node)); node.IsOn(syncEachPurge) && len(purged) > 0 {
		report(node, syncEachPurge)
		for _, name := range purged {
			if err := os.Remove(name); err != nil {
				return err
			}
		}
	}
	if node.IsOn(repeatNewestSnapshot) {
		return putNewestSnapshotLast(node)
	}
	return nil
}

// cureAt runs in the goroutine that logs this message.
func (s *store) cureAt(message string, fields []zap.Field) {
	switch node := s.node; message {
	case "opened backend db":
		syncInherited(node, syncReopenedDB, database, metaPages*pageBytes)
	case "starting local member":
		for _, name := range append(segments(node), database, memberFolder, dataFolder) {
			syncName(node, syncNewFolders, name)
		}
	case "restarting local member":
		all := segments(node)
		syncInherited(node, syncReopenedWAL, slices.Max(all), math.MaxInt)
		// The name of the first segment belongs to syncNewFolders.
		if len(all) > 1 {
			syncName(node, syncWALFolder, slices.Max(all))
		}
	case "triggering snapshot":
		// Until now, the former database would do: a start installs the leader's again, and replays the WAL.
		syncName(node, syncInstalledDB, database)
	case "applied incoming Raft snapshot":
		s.acceptedSnapshots = append(s.acceptedSnapshots, snapshotFile(uint64(field(fields, "snapshot-index").Integer)))
	case "applied snapshot":
		s.installedSnapshot = snapshotFile(uint64(field(fields, "incoming-leader-snapshot-index").Integer))
	case "found orphaned .snap.db file; deleting":
		// A late second copy of an installed snapshot has the same name.
		name := field(fields, "path").String
		isWaiting := func() bool { return slices.Contains(s.acceptedSnapshots, name) && name > s.installedSnapshot }
		if node.IsOn(awaitOlderSnapshot) && isWaiting() {
			report(node, awaitOlderSnapshot)
			for isWaiting() && (s.etcd == nil || !s.isStopping()) {
				time.Sleep(10 * time.Millisecond)
			}
		}
	}
}

// cureCrash runs in the goroutine that logs this fatal message. It ends a request without an answer.
func (s *store) cureCrash(message string) {
	if message == "failed to find local ID in cluster members" && s.node.IsOn(dropAtRemoval) && isCalledBy("Interceptor") {
		report(s.node, dropAtRemoval)
		runtime.Goexit()
	}
}

// isCalledBy says whether a function of etcd's server with this word in its name is on the stack.
func isCalledBy(word string) bool {
	stack := make([]uintptr, 32)
	frames := runtime.CallersFrames(stack[:runtime.Callers(0, stack)])
	for frame, hasMore := frames.Next(); hasMore; frame, hasMore = frames.Next() {
		if strings.HasPrefix(frame.Function, "go.etcd.io/etcd/server/") && strings.Contains(frame.Function, word) {
			return true
		}
	}
	return false
}

func syncName(node *kit.Node, cure, name string) {
	if node.IsOn(cure) && node.File(name).HasUnsyncedName() {
		addSync(node, cure, filepath.Dir(name))
	}
}

func syncInherited(node *kit.Node, cure, name string, firstBytes int) {
	if node.IsOn(cure) && node.File(name).InheritsUnsynced(firstBytes) {
		addSync(node, cure, name)
	}
}

func addSync(node *kit.Node, cure, name string) {
	report(node, cure)
	if err := syncFile(name); err != nil {
		node.Crash(err.Error())
	}
}

func syncFile(name string) error {
	file, err := os.Open(name)
	if err != nil {
		return err
	}
	return errors.Join(file.Sync(), file.Close())
}

// segments returns the files of the WAL, oldest first.
func segments(node *kit.Node) (names []string) {
	node.Quietly(func() { names, _ = filepath.Glob(walFolder + "/*.wal") })
	return names
}

func beforeLastGap(segments []string) []string {
	sequence := func(at int) uint64 {
		digits, _, _ := strings.Cut(filepath.Base(segments[at]), "-")
		number, _ := strconv.ParseUint(digits, 16, 64)
		return number
	}
	for at := len(segments) - 1; at > 0; at-- {
		if sequence(at) != sequence(at-1)+1 {
			return segments[:at]
		}
	}
	return nil
}

// isTorn is true if a database has a part of its first write. Every page that bbolt writes has a type.
func isTorn(content []byte) bool {
	const typeAt = 8
	if len(content) < firstPages*pageBytes {
		return len(content) > 0
	}
	for page := range slices.Chunk(content[:firstPages*pageBytes], pageBytes) {
		if binary.LittleEndian.Uint16(page[typeAt:]) == 0 {
			return true
		}
	}
	return false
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
	report(node, repeatNewestSnapshot)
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

// errStopped has the gRPC status with which clientv3 tries another member.
var errStopped = fmt.Errorf("%w: %w", kit.ErrRefused, rpctypes.ErrGRPCStopped)

// useDatabase makes a call that reads the database on its own goroutine.
func useDatabase[Result any](s *store, call func() (Result, error)) (none Result, err error) {
	if s.node.IsOn(refuseAfterRemoval) && s.etcd != nil && s.isStopping() {
		report(s.node, refuseAfterRemoval)
		return none, errStopped
	}
	s.databaseUsers++
	defer func() { s.databaseUsers-- }()
	return call()
}

// keepDatabaseForItsUsers is attached to the server, which closes its database only after such functions have returned.
func (s *store) keepDatabaseForItsUsers() {
	<-s.etcd.Server.StoppingNotify()
	s.endStreams()
	if s.node.IsOn(refuseAfterRemoval) && s.databaseUsers > 0 {
		report(s.node, refuseAfterRemoval)
		for s.databaseUsers > 0 {
			time.Sleep(10 * time.Millisecond)
		}
	}
}

// defragmentOrCure repeats the work without the client if that one panics, which it does before any change.
func (s *store) defragmentOrCure(ctx context.Context) (err error) {
	defer func() {
		if !s.node.IsOn(defragmentDirectly) || !hasPanickedIn("v3rpc.(*maintenanceServer).Defragment") {
			return
		}
		_ = recover()
		report(s.node, defragmentDirectly)
		err = s.defragmentWithoutClient()
	}()
	_, err = s.client.Defragment(ctx, "")
	return err
}

// hasPanickedIn says whether this function itself has dereferenced nil. A deferred function must call it.
func hasPanickedIn(function string) bool {
	stack := make([]uintptr, 16)
	frames := runtime.CallersFrames(stack[:runtime.Callers(0, stack)])
	for frame, hasMore := frames.Next(); hasMore; frame, hasMore = frames.Next() {
		if frame.Function == "runtime.sigpanic" || frame.Function == "runtime.panicmem" {
			for hasMore && strings.HasPrefix(frame.Function, "runtime.") {
				frame, hasMore = frames.Next()
			}
			return strings.HasSuffix(frame.Function, function)
		}
	}
	return false
}

func (s *store) defragmentWithoutClient() error {
	if server, can := any(s.etcd.Server).(interface{ Defragment() error }); can {
		return server.Defragment()
	}
	return s.etcd.Server.Backend().Defrag()
}
