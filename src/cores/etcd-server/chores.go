// An operator's work on a running server: compaction, defragmentation and shutdown.

package main

import (
	"context"
	"math/rand/v2"
	"sync"
	"time"
)

type chores struct {
	stop      context.CancelFunc
	running   sync.WaitGroup
	compacted int64 // The last revision that this node has asked to compact.
}

func (s *store) startChores() {
	var ctx context.Context
	ctx, s.chores.stop = context.WithCancel(context.Background())
	s.chores.running.Go(func() { s.repeat(ctx, "compact_every_ms", s.compact) })
	s.chores.running.Go(func() { s.repeat(ctx, "defragment_every_ms", s.defragment) })
}

// Shutdown first ends the chores, because the documentation of Stop forbids later calls.
func (s *store) Shutdown() {
	s.chores.stop()
	s.chores.running.Wait()
	s.etcd.Close()
}

func (s *store) repeat(ctx context.Context, setting string, chore func(context.Context) error) {
	for s.wait(ctx, s.interval(setting)) {
		if err := chore(ctx); err != nil {
			s.node.Logf("%s: %v", setting, err)
		}
	}
}

// interval returns a random time with the setting as its mean.
func (s *store) interval(setting string) time.Duration {
	return time.Duration(1+rand.N(1+2*s.node.Number(setting, 1000))) * time.Millisecond
}

// wait returns false if the context ends.
func (s *store) wait(ctx context.Context, duration time.Duration) bool {
	select {
	case <-time.After(duration):
	case <-ctx.Done():
	}
	return ctx.Err() == nil
}

func (s *store) compact(ctx context.Context) error {
	revision, err := s.revision(ctx)
	if revision -= int64(s.node.Number("kept_revisions", 10)); err == nil && revision > s.chores.compacted {
		s.chores.compacted = revision
		_, err = s.client.Compact(ctx, revision)
	}
	return err
}

func (s *store) defragment(ctx context.Context) error {
	_, err := useDatabase(s, func() (any, error) { return nil, s.defragmentOrCure(ctx) })
	return err
}
