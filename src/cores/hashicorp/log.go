// The LogStore that the library gets: the node's store, in some runs behind the library's LogCache.

package main

import "github.com/hashicorp/raft"

type logStore struct {
	monotonicLog
	server *server

	beforeCompaction func() // Set by a cure.
	failedIndex      uint64 // The first index of the last append, if that has failed.
}

type monotonicLog interface {
	raft.LogStore
	raft.MonotonicLogStore
}

// open begins with an empty cache.
func (l *logStore) open() {
	l.monotonicLog = l.server.store
	if node := l.server.node; node.IsOn("log_cache") {
		cache, err := raft.NewLogCache(node.Number("cached_entries", 1), l.server.store)
		check(err)
		l.monotonicLog = cache
	}
}

func (l *logStore) IsMonotonic() bool {
	if !l.monotonicLog.IsMonotonic() {
		return false
	}
	// A log that the library deletes at any other time is another bug, and reaches the judge.
	isInstalling := l.server.loop.event.isSnapshot
	return !isInstalling || !l.server.store.keepsLogBehindSnapshot()
}

func (l *logStore) FirstIndex() (uint64, error) {
	if l.beforeCompaction != nil {
		l.beforeCompaction()
	}
	return l.monotonicLog.FirstIndex()
}

func (l *logStore) StoreLogs(entries []*raft.Log) error {
	if err := l.monotonicLog.StoreLogs(entries); err != nil {
		l.failedIndex = entries[0].Index
		l.server.forgetTruncatedEntries()
		return err
	}
	l.failedIndex = 0
	l.server.store.hideCoveredVoters(entries)
	return nil
}
