// Changes of members.

package main

import (
	"context"
	"slices"
)

func (s *store) AddMember(ctx context.Context, id int) error {
	// After an earlier attempt, the cluster may lack a majority until the new member starts. So this read is local.
	for _, member := range s.etcd.Server.Cluster().Members() {
		if slices.Contains(member.PeerURLs, peerURL(id).String()) {
			return nil
		}
	}
	_, err := s.client.MemberAdd(ctx, []string{peerURL(id).String()})
	return err
}

func (s *store) RemoveMember(ctx context.Context, id int) error {
	list, err := s.client.MemberList(ctx)
	if err != nil {
		return err
	}
	for _, member := range list.Members {
		if slices.Contains(member.PeerURLs, peerURL(id).String()) {
			_, err = s.client.MemberRemove(ctx, member.ID)
		}
	}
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
