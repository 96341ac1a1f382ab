// Watches from past, present and future revisions. All those of a client share one stream.

package main

import (
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/server/v3/etcdserver/api/v3rpc"

	"kraftbed/kit"
)

var (
	goesForward     = kit.Always("a watch gets each revision once, in order, and none before its start")
	progressIsTrue  = kit.Always("a progress notification is not behind its watch")
	hasAskedEvents  = kit.Always("a watch gets only the events that it has asked for")
	hasPrevious     = kit.Always("an event has the previous value on request, unless that is compacted")
	endsAsCompacted = kit.Always("a watch ends as compacted only for a compaction above its start")

	watchIsCompacted = kit.Sometimes("a watch ends because of a compaction")
	watchGetsPast    = kit.Sometimes("a watch gets events from before its creation")
	watchCatchesUp   = kit.Sometimes("a watch falls behind and catches up")
	watchHasProgress = kit.Sometimes("a watch gets a progress notification")
)

// The interval is a package variable, so it cannot differ between the runs of a process.
func init() { v3rpc.SetProgressReportInterval(500 * time.Millisecond) }

type watch struct {
	*knowledge
	call      *kit.Call
	ctx       context.Context
	cancel    context.CancelFunc
	isCreated chan struct{}

	span      span
	start     int64   // 0 for the present.
	filtered  changes // The events that it does not want.
	hasPrevKV bool

	createdAt int64
	next      int64 // It has had all events before this revision.
	// A watch of the present begins at some revision up to that of its creation.
	mayBeginEarlier bool
}

// watch opens one watch, or now and then many.
func (c *client) watch(call *kit.Call) error {
	var opened []*watch
	for range pick(1, 1, 1, 1+rand.N(c.watchesMax())) {
		start := pick(0, c.newest.value+1<<rand.N(8), c.anyRevision(), c.anyRevision(), c.anyRevision())
		opened = append(opened, c.openWatch(call, anySpan(), start))
	}
	call.Describef("%s", listed(opened))
	return awaitCreation(call, opened)
}

func (c *client) watchesMax() int { return max(1, c.machine.Number("watches", 1)) }

func awaitCreation(ctx context.Context, watches []*watch) error {
	for _, w := range watches {
		select {
		case <-w.isCreated:
		case <-w.ctx.Done():
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	return nil
}

// openWatch ends the oldest watch if there is no room. After a compaction, a watch may go on from there.
func (c *client) openWatch(call *kit.Call, s span, start int64) *watch {
	if c.watches = slices.DeleteFunc(c.watches, func(w *watch) bool { return !w.isOpen() }); len(c.watches) >= c.watchesMax() {
		c.watches[0].cancel()
	}
	w := &watch{knowledge: c.knowledge, call: call, isCreated: make(chan struct{}), span: s, start: start, next: start}
	w.hasPrevKV, w.filtered = rand.N(2) == 0, pick(0, 0, 0, 0, 0, 0, written, deleted)
	w.ctx, w.cancel = context.WithCancel(context.Background())
	options := w.span.options(clientv3.WithRev(w.start), clientv3.WithCreatedNotify())
	with := func(isWanted bool, option clientv3.OpOption) {
		if isWanted {
			options = append(options, option)
		}
	}
	with(w.hasPrevKV, clientv3.WithPrevKV())
	with(w.filtered == written, clientv3.WithFilterPut())
	with(w.filtered == deleted, clientv3.WithFilterDelete())
	with(rand.N(2) == 0, clientv3.WithProgressNotify())
	c.watches = append(c.watches, w)
	go func() {
		defer w.cancel()
		for response := range c.etcd.Watch(w.ctx, string(w.span), options...) {
			if !w.isOpen() {
				return
			}
			if w.take(&response); response.CompactRevision != 0 && rand.N(4) > 0 {
				w.cancel()
				c.openWatch(call, s, response.CompactRevision)
			}
		}
	}()
	return w
}

func (w *watch) String() string { return fmt.Sprintf("%s from %d", w.span, w.start) }
func (w *watch) isOpen() bool   { return w.ctx.Err() == nil }

func (c *client) requestProgress(call *kit.Call) error { return c.etcd.RequestProgress(call) }

// readSlowly slows or stops the reading for a while. With enough watches, it then fills the buffers on their way:
// first the 128 KiB of gRPC, and then etcd's 128 responses.
func (c *client) readSlowly(call *kit.Call) error {
	const watchesMin, bufferedBytes, bufferedResponses = 8, 128 << 10, 128
	var opened []*watch
	if c.watchesMax() >= watchesMin && time.Now().After(c.slowUntil) {
		for range c.watchesMax() {
			opened = append(opened, c.openWatch(call, allKeys, 0))
		}
	}
	if err := awaitCreation(call, opened); err != nil {
		return err
	}
	lasting := c.machine.ElectionTimeout() << rand.N(4)
	c.slowUntil, c.readDelay = time.Now().Add(lasting), pick(lasting, time.Millisecond<<rand.N(5))
	call.Describef("for %v, with %v for a response and %d new watches", lasting, c.readDelay, len(opened))
	for sent := 0; len(opened) > 0 && sent < 2*bufferedResponses; sent += len(opened) {
		s := c.anyWrite(rand.N(len(keys)), call)
		if s.lease = nil; sent == 0 {
			s.padding = bufferedBytes / len(opened)
		}
		if err := c.run(call, s); err != nil {
			return err
		}
	}
	return nil
}

// awaitWatches writes all keys and deletes them. Each watch that has begun by then must see one of the two.
func (c *client) awaitWatches(call *kit.Call) error {
	var writes []step
	for key, name := range keys {
		writes = append(writes, step{kind: write, span: span(name), value: c.newValue(key, call)})
	}
	response, err := c.commit(call, writes, nil)
	if err == nil {
		err = c.run(call, step{kind: remove, span: allKeys})
	}
	if err != nil {
		return err
	}
	for _, w := range slices.Clone(c.watches) {
		for ; w.isOpen() && w.next <= response.Header.Revision; time.Sleep(c.machine.ElectionTimeout() / 16) {
			if call.Err() != nil {
				return fmt.Errorf("the watch of %v in %v is still at revision %d", w, w.call, w.next)
			}
		}
		// The checks of the other clients would only make more events for it.
		w.cancel()
	}
	return nil
}

func (w *watch) take(r *clientv3.WatchResponse) {
	revision := r.Header.GetRevision()
	switch {
	case r.CompactRevision != 0:
		watchIsCompacted.HappensIf(true)
		endsAsCompacted.Assert(w.wasAsked(r.CompactRevision) && r.CompactRevision > w.start,
			"the watch of %v in %v ends for a compaction at %d", w, w.call, r.CompactRevision)
	case r.Err() != nil:
	case r.Created:
		w.createdAt, w.next, w.mayBeginEarlier = revision, cmp.Or(w.start, revision+1), w.start == 0
		close(w.isCreated)
	case r.IsProgressNotify():
		watchHasProgress.HappensIf(true)
		if progressIsTrue.Assert(revision+1 >= w.next || w.mayBeginEarlier,
			"the watch of %v in %v is at revision %d, and gets progress up to %d", w, w.call, w.next, revision) {
			w.skipTo(max(w.next, revision+1))
		}
	}
	if last := len(r.Events) - 1; last > 0 && r.Events[0].Kv.ModRevision > w.createdAt {
		watchCatchesUp.HappensIf(r.Events[0].Kv.ModRevision < r.Events[last].Kv.ModRevision)
	}
	for events := r.Events; len(events) > 0; {
		count := 1
		for count < len(events) && events[count].Kv.ModRevision == events[0].Kv.ModRevision {
			count++
		}
		w.takeRevision(events[0].Kv.ModRevision, events[:count])
		events = events[count:]
	}
}

// skipTo notes that the watch has no events before this revision.
func (w *watch) skipTo(revision int64) {
	for among := w.span.keys(); w.next < revision; w.next++ {
		for _, key := range among {
			w.changed(key, w.next, kept|w.filtered, w.call)
		}
	}
}

// takeRevision gets all events of one revision, because a watch must not split them.
func (w *watch) takeRevision(revision int64, events []*clientv3.Event) {
	if !goesForward.Assert(revision >= w.next || w.mayBeginEarlier,
		"the watch of %v in %v is at revision %d, and gets an event of %d", w, w.call, w.next, revision) {
		return
	}
	watchGetsPast.HappensIf(w.next == w.start && revision < w.createdAt)
	w.skipTo(revision)
	w.next, w.mayBeginEarlier = revision+1, false
	w.see(revision, w.call)
	silent := w.span.keys()
	for _, e := range events {
		key, change := slices.Index(keys[:], string(e.Kv.Key)), written
		if e.Type == clientv3.EventTypeDelete {
			change = deleted
		}
		if !hasAskedEvents.Assert(slices.Contains(silent, key) && change != w.filtered,
			"the watch of %v in %v gets %s %v at revision %d", w, w.call, e.Kv.Key, change, revision) {
			return
		}
		silent = slices.DeleteFunc(silent, func(other int) bool { return other == key })
		if w.changed(key, revision, change, w.call); change == written {
			w.has(key, revision, stateOf(e.Kv), w.call)
		}
		if e.PrevKv != nil {
			w.has(key, revision-1, stateOf(e.PrevKv), w.call)
		}
		if w.hasPrevKV {
			hasPrevious.Assert(!w.lacksPrevious(e), "the watch of %v in %v gets %s %v at revision %d without it",
				w, w.call, e.Kv.Key, change, revision)
		}
	}
	for _, key := range silent {
		w.changed(key, revision, kept|w.filtered, w.call)
	}
}

func (k *knowledge) lacksPrevious(e *clientv3.Event) bool {
	return e.PrevKv == nil && !e.IsCreate() && !k.mayBeCompacted(e.Kv.ModRevision-1)
}
