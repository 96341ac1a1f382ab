// Defects that need no power loss.

package defects

import (
	"context"
	"io"
	"os"
	"reflect"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"go.etcd.io/etcd/client/pkg/v3/fileutil"
	"go.etcd.io/etcd/server/v3/storage"
	"go.etcd.io/etcd/server/v3/storage/backend"
	"go.etcd.io/etcd/server/v3/storage/wal"
	"go.etcd.io/etcd/server/v3/storage/wal/walpb"
	"go.etcd.io/raft/v3/raftpb"
	"go.uber.org/zap"
	"golang.org/x/sys/unix"
	"google.golang.org/protobuf/proto"
)

// recoverSnapshot in etcdserver/bootstrap.go takes the last snapshot in the WAL, not the newest. Two goroutines write
// these records: one for the member's own snapshots, and one for the leader's.
func TestOlderSnapshotPreventsStart(t *testing.T) {
	leader, follower := startThree(t)
	disk := follower.delayNextSnapshot()
	leader.putUntil(disk.hasDelayed.Load)
	isReceived, isApplied := follower.expect("applied incoming Raft snapshot"), follower.expect("applied snapshot")
	leader.leaveBehind(follower)
	await(isReceived)
	close(disk.resume)
	await(isApplied)
	leader.put("last")
	follower.expectValue("last")
	follower.stop()

	indexes := snapshotRecords(follower.path("wal"))
	if indexes[len(indexes)-1] == slices.Max(indexes) {
		t.Fatalf("the test needs a WAL whose last snapshot is not its newest; it has the indexes %v", indexes)
	}
	start(follower)
	follower.expectValue("last")
}

// slowStorage delays the first call of SaveSnap until resume is closed, and changes nothing else.
type slowStorage struct {
	storage.Storage
	hasDelayed atomic.Bool
	resume     chan struct{}
}

func (s *slowStorage) SaveSnap(snapshot *raftpb.Snapshot) error {
	if !s.hasDelayed.Swap(true) {
		<-s.resume
	}
	return s.Storage.SaveSnap(snapshot)
}

// delayNextSnapshot wraps the storage of an idle member. That field is private, and etcd logs nothing between making a
// snapshot and saving it. Its failpoint there, raftBeforeWALSaveSnaphot, needs a build with gofail.
func (m *member) delayNextSnapshot() *slowStorage {
	field := reflect.ValueOf(m.Server).Elem().FieldByName("r").FieldByName("storage")
	inUse := reflect.NewAt(field.Type(), field.Addr().UnsafePointer()).Interface().(*storage.Storage)
	slow := &slowStorage{Storage: *inUse, resume: make(chan struct{})}
	*inUse = slow
	return slow
}

// snapshotRecords returns the indexes of the snapshots in a WAL, in the order of its files. It does not use
// ValidSnapshotEntries, whose result the fix sorts.
func snapshotRecords(folder string) (indexes []uint64) {
	var segments []fileutil.FileReader
	for _, name := range files(folder + "/*.wal") {
		file, err := os.Open(name)
		check(err)
		defer file.Close()
		segments = append(segments, fileutil.NewFileReader(file))
	}
	decoder, record := wal.NewDecoder(segments...), &walpb.Record{}
	for err := decoder.Decode(record); err != io.EOF; err = decoder.Decode(record) {
		check(err)
		switch record.GetType() {
		case wal.CrcType:
			decoder.UpdateCRC(record.GetCrc())
		case wal.SnapshotType:
			snapshot := &walpb.Snapshot{}
			check(proto.Unmarshal(record.Data, snapshot))
			indexes = append(indexes, snapshot.GetIndex())
		}
	}
	return indexes
}

// bootstrap in etcdserver/bootstrap.go takes any WAL for that of a member which has stored the first members.
func TestFirstStartLeavesNoMembers(t *testing.T) {
	m := newCluster(t, 1)[0]
	var killed string
	m.at("starting local member", func() { killed = m.copyFiles() })
	start(m)
	m.restartIn(killed)
}

// newBackend in storage/backend creates the database under its final name. A limit on the size of files tears its first
// write here, as a full disk or a power loss can. bbolt documents this limit for a power loss.
func TestFirstStartTearsDatabase(t *testing.T) {
	name := t.TempDir() + "/db"
	open := func() (cause any) {
		defer func() { cause = recover() }()
		check(backend.NewDefaultBackend(zap.NewNop(), name).Close())
		return nil
	}
	var usual unix.Rlimit
	check(unix.Getrlimit(unix.RLIMIT_FSIZE, &usual))
	check(unix.Setrlimit(unix.RLIMIT_FSIZE, &unix.Rlimit{Cur: 4096, Max: usual.Max}))
	cause := open()
	check(unix.Setrlimit(unix.RLIMIT_FSIZE, &usual))
	if cause == nil {
		t.Fatal("the first write was not torn")
	}
	if cause := open(); cause != nil {
		t.Fatalf("DEFECT: %v, although the disk has room again", cause)
	}
}

// v3client.New gives NewMaintenanceServer a nil notifier, which Defragment calls.
func TestEmbeddedDefragmentPanics(t *testing.T) {
	m := newCluster(t, 1)[0]
	start(m)
	defer func() {
		if cause := recover(); cause != nil {
			t.Fatalf("DEFECT: %v", cause)
		}
	}()
	if _, err := m.client.Defragment(t.Context(), ""); err != nil {
		t.Fatal(err)
	}
}

// ReleaseSnapDBs in api/snap/snapshotter.go takes each older snapshot for an orphan, also one that waits to be applied.
// Here it waits for a defragmentation.
func TestWaitingSnapshotDeleted(t *testing.T) {
	members := newCluster(t, 3)
	start(members...)
	at := slices.IndexFunc(members, func(m *member) bool { return m.Server.Leader() == m.Server.MemberID() })
	leader, follower := members[at], members[(at+1)%3]
	slow, resume := context.WithCancel(t.Context())
	defer resume()
	isApplying := follower.at("applying snapshot", func() {
		hasBegun := make(chan struct{})
		follower.at("defragmenting", func() {
			close(hasBegun)
			<-slow.Done()
		})
		go func() { check(follower.Server.Defragment()) }()
		<-hasBegun
	})
	leader.put("first")
	follower.expectValue("first")
	leader.leaveBehind(follower)
	await(isApplying)
	first, copied := files(follower.path("snap/*.snap.db"))[0], t.TempDir()+"/first"
	check(os.Link(first, copied))

	// A leader keeps its log for 30 seconds after it has sent a snapshot, so the second one comes from another leader.
	next := members[(at+2)%3]
	next.Server.CutPeer(follower.Server.MemberID())
	check(leader.Server.MoveLeader(t.Context(), uint64(leader.Server.MemberID()), uint64(next.Server.MemberID())))
	isReceived := follower.expect("applied incoming Raft snapshot")
	next.leaveBehind(follower)
	await(isReceived)
	// The deletion follows that line of the log.
	time.Sleep(time.Second)

	if _, err := os.Stat(first); err != nil {
		// Without its file, the member would panic in applySnapshot, and end the test's process.
		check(os.Link(copied, first))
		t.Errorf("DEFECT: the member has deleted the snapshot that it is about to open: %v", err)
	}
	resume()
	next.put("last")
	follower.expectValue("last")
}
