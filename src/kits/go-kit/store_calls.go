// The calls of a whole server's store, from its start to its shutdown.

package kit

import (
	"context"
	"sync"
	"time"
)

type readyStore struct {
	Store
	serving     context.Context
	stopServing context.CancelFunc
	calls       sync.WaitGroup
	leads       bool // As the simulator knows it.
}

func (n *Node) serveStore(store Store) {
	s := &readyStore{Store: store}
	s.serving, s.stopServing = context.WithCancel(context.Background())
	n.store = s
	n.report("ready").End()
	watcher, canWatch := store.(Watcher)
	for canWatch && s.serving.Err() == nil {
		n.watch(watcher)
		time.Sleep(n.ElectionTimeout() / 4)
	}
}

func (n *Node) watch(watcher Watcher) {
	ctx, cancel := context.WithCancel(n.store.serving)
	defer cancel()
	n.store.calls.Add(1)
	writes, err := watcher.Watch(ctx)
	n.store.calls.Done()
	if err != nil {
		n.Logf("Watch has failed: %v", err)
		return
	}
	n.report("watching").End()
	for write := range writes {
		o := withValue(n.report("watched").Text("key", write.Key), write.Value)
		if write.Revision != 0 {
			o.Number("revision", write.Revision)
		}
		o.End()
	}
}

// shutDown ends the calls first, as a server does with its clients before it closes its storage.
func (s *readyStore) shutDown() {
	if stopper, can := s.Store.(Stopper); can && s.serving.Err() == nil {
		s.stopServing()
		s.calls.Wait()
		stopper.Shutdown()
	}
}

func (n *Node) showLeadership() {
	if n.store == nil || n.hasEnded {
		return
	}
	if contender, is := n.store.Store.(Contender); is {
		leads := false
		// A server that shuts down may have freed its state.
		n.Quietly(func() { leads = n.store.serving.Err() == nil && contender.Leads() })
		if leads != n.store.leads {
			n.store.leads = leads
			n.report("leads").Bool("leads", leads).End()
		}
	}
}

func (n *Node) onSetUp(m *message) {
	if n.client != nil {
		n.call(m, "set-up", workload.setUp)
		return
	}
	n.serveChange(m, "set_up_ok", func(ctx context.Context, s Store) error { return s.(Preparer).SetUp(ctx) })
}

func (n *Node) onPut(m *message) {
	key, value := m.Key, m.Value
	n.serveChange(m, "put_ok", func(ctx context.Context, s Store) error { return s.Put(ctx, key, value) })
}

func (n *Node) onDelete(m *message) {
	key := m.Key
	n.serveChange(m, "delete_ok", func(ctx context.Context, s Store) error { return s.(Deleter).Delete(ctx, key) })
}

func (n *Node) onGet(m *message) {
	key := m.Key
	n.serveValue(m, "get_ok", func(ctx context.Context, s Store) ([]byte, error) { return s.Get(ctx, key) })
}

func (n *Node) onGetLocal(m *message) {
	key := m.Key
	n.serveValue(m, "get_ok", func(ctx context.Context, s Store) ([]byte, error) {
		return s.(LocalReader).GetLocal(ctx, key)
	})
}

func (n *Node) onCompareAndSet(m *message) {
	key, from, value := m.Key, m.From, m.Value
	n.serveValue(m, "cas_ok", func(ctx context.Context, s Store) ([]byte, error) {
		return s.CompareAndSet(ctx, key, from, value)
	})
}

func (n *Node) serveChange(m *message, answer string, operation func(context.Context, Store) error) {
	n.serveCall(m, func(ctx context.Context, id uint64) error {
		err := operation(ctx, n.store.Store)
		if err == nil {
			n.report(answer).Number("in_reply_to", id).End()
		}
		return err
	})
}

func (n *Node) serveValue(m *message, answer string, operation func(context.Context, Store) ([]byte, error)) {
	n.serveCall(m, func(ctx context.Context, id uint64) error {
		value, err := operation(ctx, n.store.Store)
		if err == nil {
			withValue(n.report(answer).Number("in_reply_to", id), value).End()
		}
		return err
	})
}

func (n *Node) serveCall(m *message, call func(ctx context.Context, id uint64) error) {
	n.serve(m, codeUncertain, func(id uint64) error {
		if n.store.serving.Err() != nil {
			return ErrRefused
		}
		n.store.calls.Add(1)
		defer n.store.calls.Done()
		ctx, cancel := context.WithTimeout(n.store.serving, n.RequestTimeout())
		defer cancel()
		return call(ctx, id)
	})
}

func withValue(o *output, value []byte) *output {
	if len(value) == 0 {
		return o.JSON("value", nil)
	}
	return o.Bytes("value", value)
}
