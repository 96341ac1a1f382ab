// Defects that need raft-wal or FileSnapshotStore, on real files. No power is cut: two tests look for a sync instead.

package defects

import (
	"io"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"testing"
	"time"

	"github.com/hashicorp/raft"
	wal "github.com/hashicorp/raft-wal"
	"github.com/hashicorp/raft-wal/fs"
	"github.com/hashicorp/raft-wal/segment"
	"github.com/hashicorp/raft-wal/types"
)

// With a MonotonicLogStore, installSnapshot calls removeOldLogs, which also deletes the entries behind the snapshot.
func TestInstallDeletesAcknowledgedEntries(t *testing.T) {
	run(t, options{voters: 3, trailingLogs: 1, hasWAL: true}, func(cl *cluster, a, b, c *node) {
		cl.elect(a)
		lateSnapshot := cl.holdPastTimeout(event{snapshot, a, c})
		cl.lose(event{entries, a, c})
		a.commit("1", "2", "3", "4", "5")
		cl.must(a.Snapshot().Error())
		lateSnapshot.await()
		// The second attempt to send the snapshot succeeds.
		cl.lose(event{entries, a, b})
		a.commit("acknowledged")
		cl.isolate(a)
		lateSnapshot.release()
		c.restart()
		if !eventually(func() bool { return b.leads() || c.leads() }) {
			cl.Fatal("setup: neither b nor c is elected")
		}
		time.Sleep(patience)

		if !slices.Equal(b.applied(), a.applied()) {
			cl.Fatalf("a has acknowledged %q; under the next leader, b has %q and c %q", a.applied(), b.applied(), c.applied())
		}
	})
}

// wal.Open takes a segment that is sealed in its file, but not yet in the database, for the one to append to.
func TestSealedSegmentRefusesAppends(t *testing.T) {
	log := openWAL(t, killedInAppend(t, segmentBytes), fs.New())

	if err := log.StoreLog(&raft.Log{Index: 2}); err != nil {
		t.Fatalf("after a kill in the append that fills a segment, the next append fails: %v", err)
	}
}

// RecoverTail does not sync the entries that it finds. appendEntries acknowledges them without storing them again.
func TestReopenedSegmentNotSynced(t *testing.T) {
	isSynced := false
	log := openWAL(t, killedInAppend(t, 1), watchedFiles{fs.New(), func() { isSynced = true }})

	if log.GetLog(1, new(raft.Log)) == nil && !isSynced {
		t.Fatal("after a kill between the write and the sync of an entry, the log has that entry, and does not sync it")
	}
}

// FileSnapshotSink.Close syncs the two files of a snapshot and the folder above theirs, but not the one with their names.
func TestSnapshotFilesNotSynced(t *testing.T) {
	const tracedVariable = "DEFECTS_TRACED"
	if os.Getenv(tracedVariable) != "" {
		store, err := raft.NewFileSnapshotStore(t.TempDir(), 1, io.Discard)
		must(t, err)
		sink, err := store.Create(raft.SnapshotVersionMax, 1, 1, raft.Configuration{}, 0, nil)
		must(t, err)
		must(t, sink.Close())
		return
	}
	t.Setenv(tracedVariable, "yes")
	syncs, err := exec.Command("strace", "-fyqq", "-e", "trace=/sync$", "-e", "signal=none",
		os.Args[0], "-test.run="+t.Name()).CombinedOutput()
	if err != nil {
		t.Skipf("the test needs strace: %v\n%s", err, syncs)
	}

	if !regexp.MustCompile(`/snapshots/[^/]+>`).Match(syncs) {
		t.Fatalf("no sync is for the folder of the snapshot:\n%s", syncs)
	}
}

// A segment has room for two entries. raft-wal still serves compacted entries while their segment exists, so with
// large segments a leader sends a snapshot only after many entries.
const segmentBytes = 128

func openWAL(t *testing.T, folder string, files types.VFS) *wal.WAL {
	log, err := wal.Open(folder, wal.WithSegmentSize(segmentBytes), wal.WithSegmentFiler(segment.NewFiler(folder, files)))
	must(t, err)
	t.Cleanup(func() { must(t, log.Close()) })
	return log
}

// killedInAppend returns a folder with the files that a kill leaves just before the sync of the first entry.
func killedInAppend(t *testing.T, valueBytes int) string {
	folder, left := t.TempDir(), t.TempDir()
	log := openWAL(t, folder, watchedFiles{fs.New(), func() { must(t, os.CopyFS(left, os.DirFS(folder))) }})
	must(t, log.StoreLog(&raft.Log{Index: 1, Data: make([]byte, valueBytes)}))
	return left
}

type watchedFiles struct {
	types.VFS
	beforeSync func()
}

func (w watchedFiles) Create(folder, name string, size uint64) (types.WritableFile, error) {
	file, err := w.VFS.Create(folder, name, size)
	return watchedFile{file, w.beforeSync}, err
}

func (w watchedFiles) OpenWriter(folder, name string) (types.WritableFile, error) {
	file, err := w.VFS.OpenWriter(folder, name)
	return watchedFile{file, w.beforeSync}, err
}

type watchedFile struct {
	types.WritableFile
	beforeSync func()
}

func (w watchedFile) Sync() error {
	w.beforeSync()
	return w.WritableFile.Sync()
}
