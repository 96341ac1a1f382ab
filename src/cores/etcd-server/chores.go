// An operator's work on a running server: compaction, defragmentation, alarms, learners and shutdown.

package main

import (
	"context"
	"errors"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
)

type chores struct {
	stop      context.CancelFunc
	running   sync.WaitGroup
	compacted int64             // The last revision that this node has asked to compact.
	alarms    []*pb.AlarmMember // At the last look.
}

func (s *store) startChores() {
	var ctx context.Context
	ctx, s.chores.stop = context.WithCancel(context.Background())
	// The workload must know all compactions, so it makes them itself.
	if s.node.Number("workload_rate", 0) == 0 {
		s.chores.running.Go(func() { s.repeat(ctx, "compact_every_ms", s.compact) })
	}
	s.chores.running.Go(func() { s.supervise(ctx) })
	s.chores.running.Go(func() { s.repeat(ctx, "defragment_every_ms", s.defragment) })
}

// Shutdown first ends the chores, because the documentation of Stop forbids later calls.
func (s *store) Shutdown() {
	s.chores.stop()
	s.chores.running.Wait()
	s.etcd.Close()
	s.verifyFiles()
}

func (s *store) repeat(ctx context.Context, setting string, chore func(context.Context) error) {
	for s.wait(ctx, s.interval(setting)) {
		if err := chore(ctx); err != nil {
			s.node.Logf("%s: %v", setting, err)
		}
	}
}

// supervise promotes learners, and disarms the alarms that have lasted for a request timeout.
func (s *store) supervise(ctx context.Context) {
	for s.wait(ctx, s.node.RequestTimeout()) && !s.isStopping() {
		ctx, cancel := context.WithTimeout(ctx, s.node.RequestTimeout())
		if err := errors.Join(s.promoteLearners(ctx), s.disarmOldAlarms(ctx)); err != nil {
			s.node.Logf("%v", err)
		}
		cancel()
	}
}

func (s *store) disarmOldAlarms(ctx context.Context) (err error) {
	earlier := s.chores.alarms
	s.chores.alarms = s.etcd.Server.Alarms()
	for _, alarm := range s.chores.alarms {
		if slices.ContainsFunc(earlier, func(old *pb.AlarmMember) bool { return old.MemberID == alarm.MemberID }) {
			disarm := &pb.AlarmRequest{Action: pb.AlarmRequest_DEACTIVATE, MemberID: alarm.MemberID, Alarm: pb.AlarmType_NOSPACE}
			_, err = s.etcd.Server.Alarm(ctx, disarm)
		}
	}
	return err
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
