// Leases, and the keys that end with them.

package main

import (
	"errors"
	"math/rand/v2"
	"slices"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"

	"kraftbed/kit"
)

var (
	endsWithLease = kit.Always("a key ends with its lease")
	lastsItsTime  = kit.Always("a lease lasts for its time, unless it is revoked")

	leaseExpires = kit.Sometimes("a lease expires")
)

type lease struct {
	id      clientv3.LeaseID
	granted *kit.Call
	// Half of its time, because the clocks of members drift.
	lastsUntil time.Time
	isRevoked  bool // Or may be.
}

// orNone is also for nil.
func (l *lease) orNone() clientv3.LeaseID {
	if l == nil {
		return clientv3.NoLease
	}
	return l.id
}

func (l *lease) mayHaveEnded() bool {
	return l != nil && (l.isRevoked || time.Now().After(l.lastsUntil))
}

// anyLease is one of the newest, or nil.
func (c *client) anyLease() *lease {
	if len(c.leases) == 0 {
		return nil
	}
	return pick(c.leases[max(0, len(c.leases)-3):]...)
}

func (c *client) grant(call *kit.Call) error {
	began, seconds := time.Now(), 1+rand.Int64N(3)
	response, err := c.etcd.Grant(call, seconds)
	if err == nil {
		call.Describef("%x for %d s", response.ID, response.TTL)
		c.leases = append(c.leases, &lease{response.ID, call, began.Add(time.Duration(seconds) * time.Second / 2), false})
	}
	return err
}

func (c *client) keepAlive(call *kit.Call) error {
	l := c.anyLease()
	if l == nil {
		return c.grant(call)
	}
	call.Describef("%x", l.id)
	_, err := c.etcd.KeepAliveOnce(call, l.id)
	if errors.Is(err, rpctypes.ErrLeaseNotFound) {
		c.begin(call).lacksLease([]step{{lease: l}})
	}
	return err
}

// revoke then reads all keys.
func (c *client) revoke(call *kit.Call) error {
	l := c.anyLease()
	if l == nil {
		return c.grant(call)
	}
	call.Describef("%x", l.id)
	l.isRevoked = true
	r := c.begin(call)
	response, err := c.etcd.Revoke(call, l.id)
	if err != nil {
		return err
	}
	revision := response.Header.Revision
	call.Describef("at revision %d", revision)
	ranAt(revision, call, r.newest)
	c.see(revision, call)
	if c.gone == nil {
		c.gone = map[int64]known[int64]{}
	}
	c.gone[int64(l.id)] = known[int64]{revision, call}
	return c.run(call, step{kind: read, span: allKeys})
}

// lacksLease follows the error that the lease of one of these steps is not found. Most such leases are not used again.
func (r request) lacksLease(steps []step) {
	steps = slices.DeleteFunc(slices.Clone(steps), func(s step) bool { return s.lease == nil })
	at := slices.IndexFunc(steps, func(s step) bool { return s.lease.mayHaveEnded() })
	if at < 0 && len(steps) > 0 {
		lastsItsTime.Assert(false, "%v does not find the lease of %v", r.call, steps[0].lease.granted)
	} else if lastsItsTime.Assert(at >= 0, "%v has no lease, but does not find one", r.call) && len(steps) == 1 {
		leaseExpires.HappensIf(!steps[0].lease.isRevoked)
		r.leases = slices.DeleteFunc(r.leases, func(l *lease) bool { return l == steps[0].lease && rand.N(4) > 0 })
	}
}
