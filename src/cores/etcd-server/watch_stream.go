// A client's stream of watches, below clientv3. Only here can a client read slowly, because clientv3 buffers without a
// limit. The workarounds of two findings are here, too.

package main

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"kraftbed/kit"
)

var watchResumes = kit.Sometimes("a stream of watches breaks")

// The id of a progress notification for all watches of a stream.
const allWatches = -1

type watchStream struct {
	grpc.ClientStream
	*client
	cancel context.CancelFunc

	unanswered  int         // Requests for progress. The server leaves some unanswered for ever.
	unconfirmed []*newWatch // In the order of their requests.
	// Those that have had no response but their creation, by id.
	fresh map[int64]*newWatch
}

type newWatch struct {
	request         *pb.WatchCreateRequest
	followsProgress bool // An unanswered request for it.
	createdAt       int64
}

func (c *client) interceptWatches(ctx context.Context, kind *grpc.StreamDesc, conn *grpc.ClientConn, method string,
	open grpc.Streamer, options ...grpc.CallOption,
) (grpc.ClientStream, error) {
	if method != "/etcdserverpb.Watch/Watch" {
		return open(ctx, kind, conn, method, options...)
	}
	s := &watchStream{client: c, fresh: map[int64]*newWatch{}}
	ctx, s.cancel = context.WithCancel(ctx)
	stream, err := open(ctx, kind, conn, method, options...)
	if s.ClientStream = stream; err != nil {
		s.cancel()
		return nil, err
	}
	return s, nil
}

func (s *watchStream) SendMsg(message any) error {
	request := message.(*pb.WatchRequest)
	if create := request.GetCreateRequest(); create != nil {
		s.unconfirmed = append(s.unconfirmed, &newWatch{request: create, followsProgress: s.unanswered > 0})
	} else if request.GetProgressRequest() != nil {
		s.unanswered++
	} else {
		delete(s.fresh, request.GetCancelRequest().GetWatchId())
	}
	return s.ClientStream.SendMsg(message)
}

func (s *watchStream) RecvMsg(message any) error {
	if rest := time.Until(s.slowUntil); rest > 0 {
		time.Sleep(min(rest, s.readDelay))
	}
	if err := s.ClientStream.RecvMsg(message); err != nil {
		watchResumes.HappensIf(status.Code(err) == codes.Unavailable)
		return err
	}
	switch r := message.(*pb.WatchResponse); {
	case r.Created:
		w := s.unconfirmed[0]
		if w.createdAt, s.unconfirmed = r.Header.Revision, s.unconfirmed[1:]; !r.Canceled {
			s.fresh[r.WatchId] = w
		}
	case r.WatchId == allWatches:
		s.unanswered--
		if s.machine.IsOn(dropEarlyProgress) && s.isEarly(r.Header.Revision) {
			report(s.machine, dropEarlyProgress)
			return s.RecvMsg(message)
		}
	case s.machine.IsOn(resumeForPrevKV) && s.mayPrecedeFlag(r):
		report(s.machine, resumeForPrevKV)
		s.cancel()
		return status.Error(codes.Unavailable, "the watches resume")
	case len(r.Events) == 0 || s.fresh[r.WatchId] == nil || r.Header.Revision > s.fresh[r.WatchId].createdAt:
		delete(s.fresh, r.WatchId)
	default:
		s.fresh[r.WatchId].followsProgress = false
	}
	return nil
}

// isEarly says whether a notification may be older than one of the watches, and would then be wrong for it.
func (s *watchStream) isEarly(revision int64) bool {
	return slices.ContainsFunc(slices.Collect(maps.Values(s.fresh)), func(w *newWatch) bool {
		return w.followsProgress && revision <= w.createdAt && cmp.Or(w.request.StartRevision, w.createdAt+1) != revision+1
	})
}

// mayPrecedeFlag says whether events from the time of a watch's creation lack their previous values. It says so once for
// a revision, so that events which always lack them still fail.
func (s *watchStream) mayPrecedeFlag(r *pb.WatchResponse) bool {
	w := s.fresh[r.WatchId]
	if w == nil || !w.request.PrevKv || r.Header.Revision > w.createdAt {
		return false
	}
	for _, e := range r.Events {
		if revision := e.Kv.ModRevision; s.lacksPrevious((*clientv3.Event)(e)) && !s.resumedFor[revision] {
			s.resumedFor[revision] = true
			return true
		}
	}
	return false
}
