// Defects of a member that is removed while clients use it.

package defects

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/server/v3/etcdserver/api/membership"
	"google.golang.org/grpc"
)

// A removed member closes its database, and its gRPC server goes on. etcd's program exits a moment later, but one that
// embeds etcd may not.
func TestRemovedMemberPanics(t *testing.T) {
	leader, follower, panics := startThreeWithRecovery(t)
	client := follower.overGRPC()
	leader.put("value")
	follower.expectValue("value")
	// A cache serves the value without the database, until a commit and a later write.
	revision := follower.Server.KV().Rev()
	follower.Server.Backend().ForceCommit()
	leader.put("later")
	follower.expectValue("later")
	_, err := leader.client.MemberRemove(t.Context(), uint64(follower.Server.MemberID()))
	check(err)
	<-follower.Server.StopNotify()
	ctx, cancel := context.WithTimeout(t.Context(), time.Second)
	defer cancel()
	_, _ = client.Get(ctx, "key", clientv3.WithRev(revision), clientv3.WithSerializable())
	expectNoPanic(t, panics)
}

// The interceptors in v3rpc/interceptor.go ask whether the member exists, and then whether it is a learner. The test
// repeats the step of a removal that lies in between, because a real removal rarely meets that moment.
func TestRequestAtRemovalPanics(t *testing.T) {
	_, follower, panics := startThreeWithRecovery(t)
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	var clients sync.WaitGroup
	for range 8 {
		client := follower.overGRPC()
		clients.Go(func() {
			for ctx.Err() == nil && len(panics) == 0 {
				_, _ = client.Get(ctx, "key", clientv3.WithSerializable())
			}
		})
	}
	cluster, own := follower.Server.Cluster().(*membership.RaftCluster), follower.Server.Cluster().Member(follower.Server.MemberID())
	for ctx.Err() == nil && len(panics) == 0 {
		cluster.RemoveMember(own.ID, membership.ApplyBoth)
		cluster.AddMember(own, membership.ApplyBoth)
	}
	clients.Wait()
	expectNoPanic(t, panics)
}

// startThreeWithRecovery returns the panics of gRPC requests, which would end the test's process.
func startThreeWithRecovery(t *testing.T) (leader, follower *member, panics chan any) {
	members, panics := newCluster(t, 3), make(chan any, 1)
	recovering := func(ctx context.Context, request any, _ *grpc.UnaryServerInfo, serve grpc.UnaryHandler) (_ any, err error) {
		defer func() {
			if cause := recover(); cause != nil {
				err = fmt.Errorf("%v", cause)
				select {
				case panics <- cause:
				default:
				}
			}
		}()
		return serve(ctx, request)
	}
	for _, m := range members {
		m.config.StrictReconfigCheck = false
		m.config.GRPCAdditionalServerOptions = []grpc.ServerOption{grpc.UnaryInterceptor(recovering)}
	}
	start(members...)
	at := slices.IndexFunc(members, func(m *member) bool { return m.Server.Leader() == m.Server.MemberID() })
	return members[at], members[(at+1)%3], panics
}

func expectNoPanic(t *testing.T, panics chan any) {
	if len(panics) > 0 {
		t.Fatalf("DEFECT: a request panics: %v", <-panics)
	}
}
