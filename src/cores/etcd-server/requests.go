// Puts, deletes, ranges and transactions, and what their answers show.

package main

import (
	"cmp"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"

	"kraftbed/kit"
)

var (
	hasAskedKeys = kit.Always("an answer has the keys that were asked for, in order")
	takesBranch  = kit.Always("a transaction takes the branch of its comparison")
	hasRevision  = kit.Always("a revision can be read from its write until its compaction, and only then")

	readsThePast = kit.Sometimes("a range reads an earlier revision")
)

// A span is one of the keys, or a prefix of several.
type span string

const allKeys span = "/"

func anySpan() span { return pick(span(pick(keys[:]...)), pick(allKeys, allKeys, "/a", "/b")) }

func (s span) keys() (among []int) {
	for i, key := range keys {
		if strings.HasPrefix(key, string(s)) {
			among = append(among, i)
		}
	}
	return among
}

func (s span) options(more ...clientv3.OpOption) []clientv3.OpOption {
	if slices.Contains(keys[:], string(s)) {
		return more
	}
	return append(more, clientv3.WithPrefix())
}

// A step is a request of its own, or a part of a transaction.
type step struct {
	kind stepKind
	span span

	value   string // These three are for a write.
	padding int
	lease   *lease

	revision, limit int64 // These are for a read.
	isDescending    bool
}

type stepKind string

const read, write, remove stepKind = "get", "put", "delete"

func (s step) String() string {
	text := strings.TrimSpace(fmt.Sprintf("%s %s %s", s.kind, s.span, s.value))
	if s.revision != 0 {
		text += fmt.Sprint(" of revision ", s.revision)
	}
	if s.lease != nil {
		text += fmt.Sprintf(" with lease %x", s.lease.id)
	}
	return text
}

func listed[T fmt.Stringer](all []T) string {
	var texts []string
	for _, one := range all {
		texts = append(texts, one.String())
	}
	return "[" + strings.Join(texts, ", ") + "]"
}

func (c *client) anyWrite(key int, call *kit.Call) step {
	return step{
		kind: write, span: span(keys[key]), value: c.newValue(key, call),
		padding: rand.N(1 + c.machine.Number("padding_bytes", 0)), lease: pick(nil, nil, c.anyLease()),
	}
}

func (c *client) anyRead() step {
	return step{
		kind: read, span: anySpan(), revision: pick(0, c.anyRevision()),
		limit: pick(0, 0, 1+rand.Int64N(3)), isDescending: rand.N(4) == 0,
	}
}

func (c *client) op(s step, more ...clientv3.OpOption) clientv3.Op {
	switch s.kind {
	case write:
		value := s.value + strings.Repeat(".", s.padding)
		return clientv3.OpPut(string(s.span), value, clientv3.WithPrevKV(), clientv3.WithLease(s.lease.orNone()))
	case remove:
		return clientv3.OpDelete(string(s.span), s.span.options(clientv3.WithPrevKV())...)
	}
	if more = append(more, clientv3.WithRev(s.revision), clientv3.WithLimit(s.limit)); s.isDescending {
		more = append(more, clientv3.WithSort(clientv3.SortByKey, clientv3.SortDescend))
	}
	return clientv3.OpGet(string(s.span), s.span.options(more...)...)
}

func (c *client) put(call *kit.Call) error { return c.run(call, c.anyWrite(rand.N(len(keys)), call)) }
func (c *client) delete(call *kit.Call) error {
	return c.run(call, step{kind: remove, span: anySpan()})
}
func (c *client) get(call *kit.Call) error { return c.run(call, c.anyRead()) }

func (c *client) localGet(call *kit.Call) error {
	s := c.anyRead()
	call.Describef("%v", s)
	response, err := c.etcd.Do(call, c.op(s, clientv3.WithSerializable()))
	if err == nil {
		found := (*pb.RangeResponse)(response.Get())
		call.Describef("at revision %d", found.Header.Revision)
		c.see(found.Header.Revision, call)
		c.found(s, found, call, func(int) int64 { return cmp.Or(s.revision, found.Header.Revision) })
	}
	return err
}

// An answer is that to one step. Only the field of its kind is set.
type answer struct {
	put     *pb.PutResponse
	deleted *pb.DeleteRangeResponse
	found   *pb.RangeResponse
}

// A request is a linearizable one, with what the clients knew when it began.
type request struct {
	*client
	call              *kit.Call
	newest, compacted known[int64]
}

func (c *client) begin(call *kit.Call) request { return request{c, call, c.newest, c.compacted} }

// run sends one step as a request of its own.
func (c *client) run(call *kit.Call, s step) error {
	call.Describef("%s", listed([]step{s}))
	r := c.begin(call)
	response, err := c.etcd.Do(call, c.op(s))
	if err != nil {
		return r.failed(err, s)
	}
	a := answer{(*pb.PutResponse)(response.Put()), (*pb.DeleteRangeResponse)(response.Del()), (*pb.RangeResponse)(response.Get())}
	header := cmp.Or(a.put.GetHeader(), a.deleted.GetHeader(), a.found.GetHeader())
	r.succeeded(header.Revision, []step{s}, []answer{a})
	return nil
}

// txn compares the last modification of a key with a revision. Both branches read that key first.
func (c *client) txn(call *kit.Call) error {
	key, revision := keys[rand.N(len(keys))], c.anyRevision()
	branch := func() []step {
		steps := []step{{kind: read, span: span(key)}}
		for _, key := range rand.Perm(len(keys))[:1+rand.N(4)] {
			steps = append(steps, pick(c.anyWrite(key, call), step{kind: remove, span: span(keys[key])}, c.anyRead()))
		}
		return steps
	}
	call.Describef("if %s was modified before %d", key, revision)
	isOlder := clientv3.Compare(clientv3.ModRevision(key), "<", revision)
	response, err := c.commit(call, branch(), branch(), isOlder)
	if err == nil {
		var modified int64
		for _, kv := range response.Responses[0].GetResponseRange().Kvs {
			modified = kv.ModRevision
		}
		takesBranch.Assert(response.Succeeded == (modified < revision), "%v has found it modified at %d", call, modified)
	}
	return err
}

var errOtherBranch = errors.New("the other branch has run")

func (c *client) commit(call *kit.Call, then, otherwise []step, conditions ...clientv3.Cmp) (*clientv3.TxnResponse, error) {
	ops := func(steps []step) (all []clientv3.Op) {
		for _, s := range steps {
			all = append(all, c.op(s))
		}
		return all
	}
	call.Describef("then %s else %s", listed(then), listed(otherwise))
	r := c.begin(call)
	response, err := c.etcd.Txn(call).If(conditions...).Then(ops(then)...).Else(ops(otherwise)...).Commit()
	if err != nil {
		return nil, r.failed(err, slices.Concat(then, otherwise)...)
	}
	if !response.Succeeded {
		then, otherwise = otherwise, then
	}
	var answers []answer
	for _, a := range response.Responses {
		answers = append(answers, answer{a.GetResponsePut(), a.GetResponseDeleteRange(), a.GetResponseRange()})
	}
	r.succeeded(response.Header.Revision, then, answers)
	c.refuseAll(otherwise, errOtherBranch)
	return response, nil
}

func (r request) succeeded(revision int64, steps []step, answers []answer) {
	r.call.Describef("at revision %d", revision)
	before := revision
	if slices.ContainsFunc(answers, func(a answer) bool { return a.put != nil || a.deleted.GetDeleted() > 0 }) {
		before--
	}
	ranAt(before, r.call, r.newest)
	r.see(revision, r.call)
	done := [len(keys)]changes{}
	for i, s := range steps {
		switch among, a := s.span.keys(), answers[i]; {
		case s.kind == write:
			old := stateOf(a.put.PrevKv)
			r.has(among[0], before, old, r.call)
			created, lease := cmp.Or(old.created, revision), int64(s.lease.orNone())
			r.has(among[0], revision, state{s.value, created, revision, old.version + 1, lease}, r.call)
			done[among[0]] = written
		case s.kind == remove:
			gone := &pb.RangeResponse{Kvs: a.deleted.PrevKvs, Count: a.deleted.Deleted}
			r.found(s, gone, r.call, func(int) int64 { return before })
			for _, key := range among {
				if r.cell(key, before).state.value != (state{}) {
					done[key] = deleted
				}
			}
		case s.revision == 0:
			// A read sees the earlier steps of its transaction.
			r.found(s, a.found, r.call, func(key int) int64 { return before + int64(min(done[key], 1)) })
		case hasRevision.Assert(r.compacted.value <= s.revision && s.revision <= before,
			"%v has read revision %d, and %v had compacted at %d", r.call, s.revision, r.compacted.by, r.compacted.value):
			readsThePast.HappensIf(s.revision < before)
			r.found(s, a.found, r.call, func(int) int64 { return s.revision })
		}
	}
	for key := range keys {
		if revision > before {
			r.changed(key, revision, cmp.Or(done[key], kept), r.call)
		}
	}
}

// found takes the answer to a read. The function returns the revision at which it has read a key.
func (c *client) found(s step, response *pb.RangeResponse, call *kit.Call, revisionOf func(key int) int64) {
	among, kvs := s.span.keys(), response.Kvs
	if s.isDescending {
		slices.Reverse(among)
	}
	shown := response.Count
	if s.limit > 0 {
		shown = min(shown, s.limit)
	}
	for _, key := range among {
		var kv *mvccpb.KeyValue
		if len(kvs) > 0 && string(kvs[0].Key) == keys[key] {
			kv, kvs = kvs[0], kvs[1:]
		} else if len(kvs) == 0 && response.More {
			break
		}
		c.has(key, revisionOf(key), stateOf(kv), call)
	}
	hasAskedKeys.Assert(len(kvs) == 0 && int64(len(response.Kvs)) == shown && response.More == (shown < response.Count),
		"%v has %d of %d keys with the limit %d, and %d of them are out of place",
		call, len(response.Kvs), response.Count, s.limit, len(kvs))
}

// failed knows the errors after which a request has had no effect.
func (r request) failed(err error, steps ...step) error {
	reads := func(is func(revision int64) bool) bool {
		return slices.ContainsFunc(steps, func(s step) bool { return s.revision != 0 && is(s.revision) })
	}
	switch err = rpctypes.Error(err); {
	case errors.Is(err, rpctypes.ErrCompacted):
		hasRevision.Assert(reads(r.mayBeCompacted), "%v: %v, but no client has compacted above %d", r.call, err, r.highest)
	case errors.Is(err, rpctypes.ErrFutureRev):
		hasRevision.Assert(reads(func(revision int64) bool { return revision > r.newest.value }),
			"%v: %v, but it began after %v had seen revision %d", r.call, err, r.newest.by, r.newest.value)
	case errors.Is(err, rpctypes.ErrLeaseNotFound):
		r.lacksLease(steps)
	case !errors.Is(err, rpctypes.ErrNoSpace):
		return err
	}
	r.refuseAll(steps, err)
	return fmt.Errorf("%w: %w", kit.ErrRefused, err)
}

func (c *client) refuseAll(steps []step, why error) {
	for _, s := range steps {
		if s.kind == write {
			c.refuse(s.value, why)
		}
	}
}
