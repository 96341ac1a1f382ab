// Changes of members.

package main

import (
	"context"
	"fmt"
	"net/http/httptrace"
	"slices"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"

	"kraftbed/kit"
)

func (s *store) AddMember(ctx context.Context, id int) error {
	// After an earlier attempt, the cluster may lack a majority until the new member starts. So this read is local.
	for _, member := range s.etcd.Server.Cluster().Members() {
		if slices.Contains(member.PeerURLs, peerURL(id).String()) {
			return nil
		}
	}
	add := s.client.MemberAdd
	if s.node.IsOn("learners") {
		add = s.client.MemberAddAsLearner
	}
	_, err := add(ctx, []string{peerURL(id).String()})
	return err
}

// promoteLearners fails for a learner that has not caught up, and ends if etcd would forward the request. A leader that
// has just stepped down forwards it to itself, again and again, until its own record of the leader changes.
func (s *store) promoteLearners(ctx context.Context) (err error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	ctx = httptrace.WithClientTrace(ctx, &httptrace.ClientTrace{GetConn: func(string) { cancel() }})
	for _, member := range s.etcd.Server.Cluster().Members() {
		if member.IsLearner && s.Leads() {
			_, err = s.client.MemberPromote(ctx, uint64(member.ID))
		}
	}
	return err
}

func (s *store) RemoveMember(ctx context.Context, id int) error {
	list, err := s.client.MemberList(ctx)
	if err != nil {
		return err
	}
	at := slices.IndexFunc(list.Members, func(m *pb.Member) bool { return slices.Contains(m.PeerURLs, peerURL(id).String()) })
	if at < 0 {
		return nil
	}
	// The simulator counts a learner as a voter, and so might remove the last real one.
	if slices.ContainsFunc(list.Members, func(m *pb.Member) bool { return m.IsLearner && m != list.Members[at] }) {
		return fmt.Errorf("%w: a learner waits for its promotion", kit.ErrRefused)
	}
	_, err = s.client.MemberRemove(ctx, list.Members[at].ID)
	return err
}

// isStopping is true for a member that has learnt of its removal. It closes its database, and etcd's program exits.
func (s *store) isStopping() bool {
	select {
	case <-s.etcd.Server.StoppingNotify():
		return true
	default:
		return false
	}
}

// interceptors end the streams of a member that stops, as the exit of etcd's program does. They also show all requests
// to the workaround of removed_member_panics.
func (s *store) interceptors() []grpc.ServerOption {
	unary := func(ctx context.Context, request any, _ *grpc.UnaryServerInfo, serve grpc.UnaryHandler) (any, error) {
		return useDatabase(s, func() (any, error) { return serve(ctx, request) })
	}
	streams := func(server any, stream grpc.ServerStream, _ *grpc.StreamServerInfo, serve grpc.StreamHandler) error {
		ctx, cancel := context.WithCancel(stream.Context())
		defer cancel()
		defer context.AfterFunc(s.running, cancel)()
		_, err := useDatabase(s, func() (any, error) { return nil, serve(server, streamWithContext{stream, ctx}) })
		if s.running.Err() != nil {
			return errStopped
		}
		return err
	}
	return []grpc.ServerOption{grpc.ChainUnaryInterceptor(unary), grpc.ChainStreamInterceptor(streams)}
}

type streamWithContext struct {
	grpc.ServerStream
	ctx context.Context
}

func (s streamWithContext) Context() context.Context { return s.ctx }
