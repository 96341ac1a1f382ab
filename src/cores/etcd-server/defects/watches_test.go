// Defects of watches. Both are races, so the tests try for a while.

package defects

import (
	"context"
	"fmt"
	"sync"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
)

// The answer to RequestProgress and the creation of a later watch leave sendLoop in v3rpc/watch.go through two channels,
// so the creation can overtake the answer. clientv3 gives that answer to all watches that it knows.
func TestProgressPrecedesEvents(t *testing.T) {
	m := newCluster(t, 1)[0]
	start(m)
	client := m.overGRPC()
	put, err := client.Put(t.Context(), "key", "value")
	check(err)
	for attempt, deadline := 1, time.Now().Add(patience); time.Now().Before(deadline); attempt++ {
		ctx, cancel := context.WithCancel(t.Context())
		stream := clientv3.NewWatcher(client)
		stream.Watch(ctx, "other")
		for range 5 {
			check(stream.RequestProgress(ctx))
		}
		first := <-stream.Watch(ctx, "key", clientv3.WithRev(put.Header.Revision))
		cancel()
		_ = stream.Close()
		if first.IsProgressNotify() {
			t.Fatalf("DEFECT: in attempt %d, progress up to revision %d comes before the event of revision %d",
				attempt, first.Header.Revision, put.Header.Revision)
		}
	}
}

// recvLoop in v3rpc/watch.go registers a watch, and only then notes that it wants previous values.
func TestFirstEventsLackPrevKV(t *testing.T) {
	m := newCluster(t, 1)[0]
	m.config.UnsafeNoFsync, m.config.SnapshotCount = true, 100_000
	start(m)
	m.put("first")
	ctx, cancel := context.WithTimeout(t.Context(), 8*patience)
	var all sync.WaitGroup
	var found sync.Once
	for range 4 {
		client := m.overGRPC()
		all.Go(func() {
			for i := 0; ctx.Err() == nil; i++ {
				_, _ = client.Put(ctx, "key", fmt.Sprint(i))
			}
		})
		all.Go(func() {
			for ctx.Err() == nil {
				watching, stop := context.WithCancel(ctx)
				if first := <-client.Watch(watching, "key", clientv3.WithPrevKV()); len(first.Events) > 0 && first.Events[0].PrevKv == nil {
					found.Do(func() { t.Errorf("DEFECT: revision %d has no previous value", first.Events[0].Kv.ModRevision) })
					cancel()
				}
				stop()
			}
		})
	}
	all.Wait()
	cancel()
}

func (m *member) overGRPC() *clientv3.Client {
	endpoint := m.config.ListenClientUrls[0].String()
	client, err := clientv3.New(clientv3.Config{Endpoints: []string{endpoint}, Logger: zap.NewNop()})
	check(err)
	m.t.Cleanup(func() { _ = client.Close() })
	return client
}
