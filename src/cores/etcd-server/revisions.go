// The judge of the workload: a table with a row for each revision and a column for each key.
//
// Each answer and each event fills in some cells, and none may contradict a cell. So the table needs no search and no
// reference watch, and a write may have an unknown outcome.

package main

import (
	"fmt"
	"strings"

	"go.etcd.io/etcd/api/v3/mvccpb"

	"kraftbed/kit"
)

var (
	hasOneState    = kit.Always("a key has one state at a revision")
	hasOneChange   = kit.Always("all answers and watches agree on what a revision has changed")
	followsChange  = kit.Always("the state of a key follows from its changes")
	isWritten      = kit.Always("a value is written once, by a request that was not refused")
	isLinearizable = kit.Always("a linearizable request runs at or after each revision that was seen before it")
)

var keys = [...]string{"/a0", "/a1", "/a2", "/b0", "/b1", "/b2"}

// A state is that of one key. The zero state is a missing key.
type state struct {
	value                             string // Without its padding.
	created, modified, version, lease int64
}

// changes is a set of the things that one revision may have done to one key.
type changes uint8

const (
	kept changes = 1 << iota
	written
	deleted
	anyChange = kept | written | deleted
)

// A known value has the call that has shown it. While the value is unknown, there is none.
type known[Value any] struct {
	value Value
	by    *kit.Call
}

type cell struct {
	state    known[state]
	excluded known[changes]
}

type revisions struct {
	rows   []*[len(keys)]cell
	newest known[int64]
	puts   map[string]*put // By value.
	// For each lease that was revoked, a revision at which it was gone.
	gone map[int64]known[int64]
}

type put struct {
	key      int
	call     *kit.Call
	revision known[int64]
	refusal  error
}

func stateOf(kv *mvccpb.KeyValue) state {
	if kv == nil {
		return state{}
	}
	return state{strings.TrimRight(string(kv.Value), "."), kv.CreateRevision, kv.ModRevision, kv.Version, kv.Lease}
}

func (s state) String() string {
	if s == (state{}) {
		return "missing"
	}
	const format = "%s (created at %d, modified at %d, version %d, lease %x)"
	return fmt.Sprintf(format, s.value, s.created, s.modified, s.version, s.lease)
}

func (c changes) String() string {
	var names []string
	for bit, name := range []string{"unchanged", "written", "deleted"} {
		if c&(1<<bit) != 0 {
			names = append(names, name)
		}
	}
	return strings.Join(names, " or ")
}

func (r *revisions) cell(key int, revision int64) *cell {
	for int64(len(r.rows)) <= revision {
		r.rows = append(r.rows, new([len(keys)]cell))
	}
	return &r.rows[revision][key]
}

// see notes a revision that a member has applied.
func (r *revisions) see(revision int64, by *kit.Call) {
	if revision > r.newest.value {
		r.newest = known[int64]{revision, by}
	}
}

// ranAt takes the revision on which a linearizable call has worked, and the newest one when that call began.
func ranAt(revision int64, call *kit.Call, before known[int64]) {
	isLinearizable.Assert(revision >= before.value, "%v ran at revision %d, but began after %v had seen %d",
		call, revision, before.by, before.value)
}

// has notes the state of a key.
func (r *revisions) has(key int, revision int64, s state, by *kit.Call) {
	c := r.cell(key, revision)
	if old := c.state; old.by != nil {
		if old.value != s || old.by != by {
			hasOneState.Assert(old.value == s, "at revision %d, %s is %v for %v, but %v for %v",
				revision, keys[key], s, by, old.value, old.by)
		}
		return
	}
	c.state = known[state]{s, by}
	if s != (state{}) {
		isPossible := 1 < s.created && s.created <= s.modified && s.modified <= revision
		if !followsChange.Assert(isPossible && (s.version == 1) == (s.created == s.modified),
			"at revision %d, %s is %v for %v", revision, keys[key], s, by) {
			return
		}
		if gone, isGone := r.gone[s.lease]; s.lease != 0 {
			endsWithLease.Assert(!isGone || revision < gone.value,
				"at revision %d, %s is %v for %v, but %v had ended that lease at %d", revision, keys[key], s, by, gone.by, gone.value)
		}
		if s.modified == revision {
			r.wasPut(key, s, by)
			r.changed(key, revision, written, by)
		} else {
			r.changed(key, revision, kept, by)
		}
	} else {
		r.changed(key, revision, kept|deleted, by)
	}
	r.compare(key, revision)
	r.compare(key, revision+1)
}

// changed notes that a revision has done one of these things to a key. The empty store has revision 1.
func (r *revisions) changed(key int, revision int64, possible changes, by *kit.Call) {
	if revision <= 1 {
		return
	}
	c := r.cell(key, revision)
	left := anyChange &^ c.excluded.value
	if c.excluded.by != nil && !hasOneChange.Assert(left&possible != 0, "at revision %d, %s is %v for %v, but %v for %v",
		revision, keys[key], possible, by, left, c.excluded.by) {
		return
	}
	if left&possible != left {
		c.excluded = known[changes]{anyChange &^ (left & possible), by}
		r.compare(key, revision)
	}
}

// compare draws conclusions from a cell and the one above it.
func (r *revisions) compare(key int, revision int64) {
	if revision <= 1 {
		return
	}
	before, c := r.cell(key, revision-1).state, r.cell(key, revision)
	after, change, follows := c.state, anyChange&^c.excluded.value, true
	switch {
	case change == kept && before.by != nil && after.by != nil:
		follows = before.value == after.value
	case change == kept && before.by != nil:
		r.has(key, revision, before.value, before.by)
	case change == kept && after.by != nil:
		r.has(key, revision-1, after.value, after.by)
	case change == deleted:
		r.has(key, revision, state{}, c.excluded.by)
		follows = before.by == nil || before.value != state{}
	case change == written && after.value.version == 1:
		r.has(key, revision-1, state{}, after.by)
	case change == written && before.by != nil && after.by != nil:
		follows = after.value.version == before.value.version+1 && after.value.created == before.value.created
	}
	if !follows {
		followsChange.Assert(false, "at revision %d, %s is %v for %v, but goes from %v for %v to %v for %v",
			revision, keys[key], change, c.excluded.by, before.value, before.by, after.value, after.by)
	}
}

// newValue returns a value that no other put has.
func (r *revisions) newValue(key int, call *kit.Call) string {
	if r.puts == nil {
		r.puts = map[string]*put{}
	}
	value := fmt.Sprint("v", len(r.puts))
	r.puts[value] = &put{key: key, call: call}
	return value
}

func (r *revisions) wasPut(key int, s state, by *kit.Call) {
	p := r.puts[s.value]
	if isWritten.Assert(p != nil && p.key == key, "%s is %v for %v, and no client has put that", keys[key], s, by) {
		isWritten.Assert(p.revision.by == nil, "%s is %v for %v, and has got that value at revision %d for %v",
			keys[key], s, by, p.revision.value, p.revision.by)
		p.revision = known[int64]{s.modified, by}
		p.judge()
	}
}

// refuse notes that the put of this value has had no effect.
func (r *revisions) refuse(value string, why error) {
	r.puts[value].refusal = why
	r.puts[value].judge()
}

func (p *put) judge() {
	isWritten.Assert(p.refusal == nil || p.revision.by == nil, "%v has ended with %q, but has written %s at revision %d for %v",
		p.call, p.refusal, keys[p.key], p.revision.value, p.revision.by)
}
