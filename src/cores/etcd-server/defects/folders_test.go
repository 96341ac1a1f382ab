// Defects that need a file system which keeps a name only after a sync of its folder, as POSIX allows.
//
// No power is cut. strace lists the real syncs, and each test undoes one change of a name that no sync has covered.

package defects

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"go.etcd.io/etcd/server/v3/embed"
)

// wal.Create syncs only the folder "member": neither its parent, nor the folder with the first segment.
func TestNewFoldersNotSynced(t *testing.T) {
	traced(t, func(calls trace) {
		m := newCluster(t, 1)[0]
		start(m)
		m.put("last")
		m.stop()
		if !calls.hasSync(m.config.Dir, "") {
			check(os.RemoveAll(m.path("")))
		} else if !calls.hasSync(m.path("wal"), "") && !calls.hasSync(m.path("wal.tmp"), "") {
			check(os.Remove(m.path("wal/0000000000000000-0000000000000000.wal")))
		}
		start(m)
		m.expectValue("last")
	})
}

// OpenSnapshotBackend in storage/backend.go renames the leader's database, and does not sync the folder.
func TestInstalledDatabaseNotSynced(t *testing.T) {
	traced(t, func(calls trace) {
		leader, follower := startThree(t)
		database, former := follower.path("snap/db"), filepath.Join(t.TempDir(), "db")
		check(os.Link(database, former))
		var received string
		follower.at("applying snapshot", func() { received = lastFile(follower.path("snap/*.snap.db")) })
		isApplied := follower.expect("applied snapshot")
		leader.leaveBehind(follower)
		await(isApplied)
		leader.putUntil(follower.expect("saved snapshot to disk"))
		follower.stop()
		if !calls.hasSync(follower.path("snap"), database) {
			check(os.Rename(database, received))
			check(os.Rename(former, database))
		}
		start(follower)
	})
}

// wal.Open does not sync the folder, although the last process may have died in cut, between the rename and its sync.
func TestReopenedSegmentNotSynced(t *testing.T) {
	traced(t, func(calls trace) {
		m := newCluster(t, 1)[0]
		// The power fails before the database has the last write, which by default takes up to 100 ms.
		m.config.BackendBatchInterval, m.config.SnapshotCount = time.Hour, 10_000
		start(m)
		// cut writes nothing between its rename and this message.
		var killed string
		m.putUntil(m.at("created a new WAL segment", func() { killed = m.copyFiles() }))
		m.restartIn(killed)
		m.put("last")
		found := m.copyFiles()
		if !calls.hasSync(m.path("wal"), "") {
			check(os.Rename(lastFile(found+"/member/wal/*.wal"), found+"/member/wal/0.tmp"))
		}
		m.restartIn(found)
		m.expectValue("last")
	})
}

// purgeFile in client/pkg/fileutil removes segments without a sync between them, and ValidSnapshotEntries fails at a gap.
func TestPurgeLeavesGap(t *testing.T) {
	traced(t, func(calls trace) {
		m := newCluster(t, 1)[0]
		start(m)
		for range embed.DefaultMaxWALs + 1 {
			m.putUntil(m.expect("created a new WAL segment"))
		}
		m.stop()
		segments, saved := files(m.path("wal/*.wal")), filepath.Join(t.TempDir(), "oldest")
		check(os.Link(segments[0], saved))
		// A purge comes at each start, and every 30 seconds.
		start(m)
		await(func() bool { return len(files(segments[1])) == 0 })
		m.stop()
		if !calls.hasSync(m.path("wal"), segments[0]) {
			check(os.Link(saved, segments[0]))
		}
		start(m)
	})
}

// A trace is the name of the file to which strace writes.
type trace string

// traced runs the test in a second process, under strace.
func traced(t *testing.T, test func(trace)) {
	if file := os.Getenv("DEFECTS_TRACE"); file != "" {
		test(trace(file))
		return
	}
	file := filepath.Join(t.TempDir(), "trace")
	command := exec.Command("strace", "--seccomp-bpf", "-fyo", file, "-e", "trace=/sync$,/^rename,/^unlink,pwrite64",
		os.Args[0], "-test.run=^"+t.Name()+"$")
	command.Env = append(os.Environ(), "DEFECTS_TRACE="+file)
	if output, err := command.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, output)
	}
}

// hasSync says whether the path was synced after the last change of this name, or at all if the name is empty.
func (file trace) hasSync(path, changed string) bool {
	calls := string(read(string(file)))
	calls = calls[max(0, strings.LastIndex(calls, `"`+changed+`"`)):]
	return regexp.MustCompile(`sync\(\d+<` + regexp.QuoteMeta(path) + `>`).MatchString(calls)
}

// syncsFirst says whether a sync of this file has come before its first pwrite.
func (file trace) syncsFirst(name string) bool {
	first := regexp.MustCompile(`(sync|pwrite64)\(\d+<` + regexp.QuoteMeta(name) + `>`).Find(read(string(file)))
	return strings.HasPrefix(string(first), "sync")
}

func read(name string) []byte {
	content, err := os.ReadFile(name)
	check(err)
	return content
}

func lastFile(pattern string) string { return slices.Max(files(pattern)) }

func files(pattern string) []string {
	names, err := filepath.Glob(pattern)
	check(err)
	return names
}
