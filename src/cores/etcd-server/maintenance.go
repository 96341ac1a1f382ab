// The operations of an operator: compaction, defragmentation, hashes and alarms.

package main

import (
	"context"
	"math/rand/v2"
	"slices"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"

	"kraftbed/kit"
)

var (
	hashesAgree  = kit.Always("all members have one hash for the same revisions")
	alarmRefuses = kit.Always("the alarm NOSPACE stops all puts")
)

type compactions struct {
	asked   []int64
	highest int64 // Of those.
	// The oldest revision that is probably kept. A compaction at a future revision is usually refused.
	oldest    int64
	compacted known[int64] // The highest one that has succeeded.
}

func (c *compactions) mayBeCompacted(revision int64) bool { return revision < c.highest }
func (c *compactions) wasAsked(revision int64) bool       { return slices.Contains(c.asked, revision) }

func (c *client) compact(call *kit.Call) error {
	revision := c.anyRevision()
	call.Describef("at %d", revision)
	c.asked, c.highest = append(c.asked, revision), max(c.highest, revision)
	if revision <= c.newest.value {
		c.oldest = max(c.oldest, revision)
	}
	_, err := c.etcd.Compact(call, revision, pick(nil, nil, []clientv3.CompactOption{clientv3.WithCompactPhysical()})...)
	if err == nil && revision > c.compacted.value {
		c.compacted, c.oldest = known[int64]{revision, call}, max(c.oldest, revision)
	}
	return err
}

// maintenance uses the client's connection. The methods of clientv3 would open a new one for each request.
func (c *client) maintenance() pb.MaintenanceClient {
	return pb.NewMaintenanceClient(c.etcd.ActiveConnection())
}

func (c *client) defragment(call *kit.Call) error {
	_, err := c.maintenance().Defragment(call, &pb.DefragmentRequest{})
	return err
}

type hashedRange struct{ compacted, last int64 }

// hash often asks for the revision of the last hash, which another member may have computed.
func (c *client) hash(call *kit.Call) error {
	if c.hashed <= c.oldest || rand.N(3) == 0 {
		c.hashed = max(1, c.newest.value)
	}
	revision := c.hashed
	call.Describef("up to %d", revision)
	response, err := c.maintenance().HashKV(call, &pb.HashKVRequest{Revision: revision})
	if err != nil {
		return err
	}
	call.Describef("from %d is %x at member %x", response.CompactRevision, response.Hash, response.Header.MemberId)
	if c.hashes == nil {
		c.hashes = map[hashedRange]known[uint32]{}
	}
	hashed := hashedRange{response.CompactRevision, revision}
	if old, is := c.hashes[hashed]; is {
		if old.value != response.Hash && c.machine.IsOn(skipEmptyHash) && c.mayBeEmptyAt(call, revision) {
			report(c.machine, skipEmptyHash)
			return nil
		}
		hashesAgree.Assert(old.value == response.Hash, "%v differs from %v", call, old.by)
	}
	c.hashes[hashed] = known[uint32]{response.Hash, call}
	return nil
}

// mayBeEmptyAt is also true if the member can no longer tell.
func (c *client) mayBeEmptyAt(ctx context.Context, revision int64) bool {
	all, err := c.etcd.Get(ctx, "", clientv3.WithFromKey(), clientv3.WithRev(revision), clientv3.WithCountOnly())
	return err != nil || all.Count == 0
}

// alarm raises an alarm of its own, tries a put, and disarms it. A member disarms it if this call cannot.
func (c *client) alarm(call *kit.Call) error {
	id, began := rand.Uint64(), time.Now()
	set := func(action pb.AlarmRequest_AlarmAction) error {
		_, err := c.maintenance().Alarm(call, &pb.AlarmRequest{Action: action, MemberID: id, Alarm: pb.AlarmType_NOSPACE})
		return err
	}
	if err := set(pb.AlarmRequest_ACTIVATE); err != nil {
		return err
	}
	err := c.put(call)
	alarmRefuses.Assert(err != nil || time.Since(began) > c.machine.RequestTimeout()/2, "%v has succeeded", call)
	return set(pb.AlarmRequest_DEACTIVATE)
}

// awaitMember moves the client to the present members, unless it has one endpoint that serves.
func (c *client) awaitMember(call *kit.Call) error {
	ctx, cancel := context.WithTimeout(call, c.machine.RequestTimeout())
	defer cancel()
	_, err := c.etcd.Get(ctx, "any key")
	if err != nil {
		c.etcd.SetEndpoints(c.endpoints()...)
	} else if len(c.etcd.Endpoints()) > 1 {
		err = c.etcd.Sync(ctx)
	}
	return err
}
