// A defect of HashKV.

package defects

import (
	"fmt"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

// WriteKeyValue in mvcc/hash.go skips the compacted revisions only if some key exists at the hashed one.
func TestEmptyStoreHashDiffers(t *testing.T) {
	m := newCluster(t, 1)[0]
	m.config.CompactionBatchLimit, m.config.CompactionSleepInterval = 1, 100*time.Millisecond
	start(m)
	for i := range 10 {
		m.put(fmt.Sprint(i))
	}
	client := m.overGRPC()
	deleted, err := client.Delete(t.Context(), "", clientv3.WithFromKey())
	check(err)
	revision := deleted.Header.Revision
	_, err = client.Compact(t.Context(), revision-1)
	check(err)
	hash := func() uint32 {
		response, err := client.HashKV(t.Context(), client.Endpoints()[0], revision)
		check(err)
		return response.Hash
	}
	during := hash()
	time.Sleep(2 * time.Second)
	if after := hash(); during != after {
		t.Fatalf("DEFECT: revision %d has the hash %x during a compaction, and %x after it", revision, during, after)
	}
}
