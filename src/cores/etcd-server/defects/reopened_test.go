// Defects that need a kill before a sync, and a power loss soon after the restart, on any file system.
//
// No power is cut. strace lists the real syncs, and each test undoes one write that no sync has covered.

package defects

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	bolt "go.etcd.io/bbolt"
	"go.etcd.io/etcd/server/v3/storage/wal"
	"go.etcd.io/etcd/server/v3/storage/wal/walpb"
	"go.etcd.io/raft/v3/raftpb"
	"go.uber.org/zap"
)

// bbolt's Open takes the newest meta page for durable, and frees the pages that only the one before it needs.
func TestReopenedDatabaseNotSynced(t *testing.T) {
	traced(t, func(calls trace) {
		first, killed, found := t.TempDir()+"/db", t.TempDir()+"/db", t.TempDir()+"/db"
		metaPages := func(name string) []byte { return read(name)[:2*os.Getpagesize()] }
		commit(first, "a", 1)
		durable := metaPages(first)
		// The process is killed before the last call of this commit, which is the sync of its meta page.
		commit(first, "a", 2)
		check(os.WriteFile(killed, read(first), 0o600))
		cached := metaPages(killed)

		// The power fails in the first sync of this commit, when all pages but that meta page have reached the disk.
		if commit(killed, "b", 20); calls.syncsFirst(killed) {
			durable = cached
		}
		check(os.WriteFile(found, append(durable, read(killed)[len(durable):]...), 0o600))
		if err := findFirstCommit(found); err != nil {
			t.Fatalf("DEFECT: the first commit, which was synced, is lost: %v", err)
		}
	})
}

var longValue = strings.Repeat("x", 1500)

// commit opens a database as etcd does, and puts the keys 0, 1 and so on into a bucket.
func commit(name, bucket string, keys int) {
	db, err := bolt.Open(name, 0o600, &bolt.Options{NoFreelistSync: true, InitialMmapSize: 1 << 20})
	check(err)
	check(db.Update(func(tx *bolt.Tx) error {
		b, err := tx.CreateBucketIfNotExists([]byte(bucket))
		for key := 0; err == nil && key < keys; key++ {
			err = b.Put(fmt.Append(nil, key), []byte(bucket+longValue))
		}
		return err
	}))
	check(db.Close())
}

func findFirstCommit(name string) error {
	db, err := bolt.Open(name, 0o600, &bolt.Options{ReadOnly: true})
	check(err)
	defer db.Close()
	return db.View(func(tx *bolt.Tx) error {
		if b := tx.Bucket([]byte("a")); b == nil {
			return fmt.Errorf("the bucket is gone")
		} else if value := b.Get([]byte("0")); string(value) != "a"+longValue {
			return fmt.Errorf("its value begins with %.3q", value)
		}
		return nil
	})
}

// ReadAll returns entries that no sync has covered. etcd gives them to Raft as durable, and a follower acknowledges them.
func TestReopenedWALNotSynced(t *testing.T) {
	traced(t, func(calls trace) {
		first, killed := t.TempDir()+"/wal", t.TempDir()
		log, err := wal.Create(zap.NewNop(), first, nil)
		check(err)
		defer log.Close()
		segment := lastFile(first + "/*.wal")
		durable, reopened := read(segment), filepath.Join(killed, filepath.Base(segment))
		// The process is killed before the last call of Save, which is its sync.
		check(log.Save(&raftpb.HardState{}, []*raftpb.Entry{{Term: new(uint64(1)), Index: new(uint64(1))}}))
		check(os.WriteFile(reopened, read(segment), 0o600))

		before, closeLog := countEntries(killed)
		isSynced := calls.hasSync(reopened, "")
		if closeLog(); !isSynced {
			check(os.WriteFile(reopened, durable, 0o600))
		}
		after, closeLog := countEntries(killed)
		if closeLog(); after < before {
			t.Fatalf("DEFECT: a start finds %d entry, and a start after the power loss %d", before, after)
		}
	})
}

func countEntries(folder string) (count int, closeLog func()) {
	log, err := wal.Open(zap.NewNop(), folder, &walpb.Snapshot{Term: new(uint64(0)), Index: new(uint64(0))})
	check(err)
	_, _, entries, err := log.ReadAll()
	check(err)
	return len(entries), func() { check(log.Close()) }
}
