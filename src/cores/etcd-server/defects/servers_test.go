// Defects that need no power loss.

package defects

import (
	"fmt"
	"os"
	"testing"

	"go.etcd.io/etcd/server/v3/storage/backend"
	"go.uber.org/zap"
	"golang.org/x/sys/unix"
)

// recoverSnapshot in etcdserver/bootstrap.go takes the last snapshot in the WAL, not the newest. Two goroutines write
// these records: one for the member's own snapshots, and one for the leader's.
func TestOlderSnapshotPreventsStart(t *testing.T) {
	leader, follower := startThree(t)
	var slowFile *os.File
	leader.putUntil(follower.at("triggering snapshot", func() {
		name := fmt.Sprintf("snap/%016x-%016x.snap", follower.Server.Term(), follower.Server.AppliedIndex())
		slowFile = delayWriters(follower.path(name))
	}))
	isReceived, isApplied := follower.expect("applied incoming Raft snapshot"), follower.expect("applied snapshot")
	leader.leaveBehind(follower)
	await(isReceived)
	check(slowFile.Close())
	await(isApplied)
	leader.put("last")
	follower.expectValue("last")

	follower.restartIn(follower.config.Dir)
	follower.expectValue("last")
}

// delayWriters stands for a slow disk: opening this file for writing blocks until the result is closed.
func delayWriters(name string) *os.File {
	file, err := os.OpenFile(name, os.O_CREATE|os.O_RDONLY, 0o600)
	check(err)
	_, err = unix.FcntlInt(file.Fd(), unix.F_SETLEASE, unix.F_RDLCK)
	check(err)
	return file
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
// write here, as a full disk or a power loss can.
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
