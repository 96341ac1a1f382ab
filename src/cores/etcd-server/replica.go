// Reads and watches of a node's own replica.

package main

import (
	"context"
	"iter"
	"math/rand/v2"
	"strings"

	clientv3 "go.etcd.io/etcd/client/v3"

	"kraftbed/kit"
)

func (s *store) GetLocal(ctx context.Context, key string) ([]byte, error) {
	response, err := s.read(ctx, key, clientv3.WithSerializable())
	if err != nil {
		return nil, err
	}
	return valueOf(response.Kvs), nil
}

// Watch begins at an older revision. Now and then it pauses and resumes, as a client does that has lost its connection.
// It ends if a revision that it needs is compacted, or its server has stopped.
func (s *store) Watch(ctx context.Context) (iter.Seq[kit.Write], error) {
	present, err := s.revision(ctx)
	if err != nil {
		return nil, err
	}
	at := position{next: max(1, present+1-rand.Int64N(2+int64(s.node.Number("kept_revisions", 10)))), due: present + 1}
	return func(yield func(kit.Write) bool) {
		for s.watchForAWhile(ctx, &at, yield) && s.wait(ctx, rand.N(s.node.ElectionTimeout()/2)) && !s.isStopping() {
			s.node.Logf("the watch resumes at revision %d", at.next)
		}
	}, nil
}

// A position has the next revision of a watch, and the first one that it must not leave out.
type position struct{ next, due int64 }

func (s *store) watchForAWhile(ctx context.Context, at *position, yield func(kit.Write) bool) (canResume bool) {
	ctx, cancel := context.WithTimeout(ctx, s.node.ElectionTimeout()+s.interval("rewatch_every_ms"))
	defer cancel()
	for response := range s.client.Watch(ctx, "", clientv3.WithPrefix(), clientv3.WithRev(at.next)) {
		if response.CompactRevision != 0 {
			at.next = response.CompactRevision
			return at.next <= at.due
		}
		for _, event := range response.Events {
			kv := event.Kv
			at.next, at.due = kv.ModRevision+1, kv.ModRevision+1
			isOfWorkload := strings.HasPrefix(string(kv.Key), string(allKeys))
			if !isOfWorkload && !yield(kit.Write{Key: string(kv.Key), Value: kv.Value, Revision: uint64(kv.ModRevision)}) {
				return false
			}
		}
	}
	return true
}

func (s *store) revision(ctx context.Context) (int64, error) {
	response, err := s.read(ctx, "any key", clientv3.WithSerializable())
	if err != nil {
		return 0, err
	}
	return response.Header.Revision, nil
}
