// The goroutines that an application may run beside the library.

package main

import (
	"math/rand/v2"
	"time"

	"github.com/hashicorp/raft"
)

// startTasks starts those that the run has drawn, and changes the configuration for them.
func (s *server) startTasks(config *raft.Config) {
	if s.node.IsOn("notify_channel") {
		changes := make(chan bool)
		config.NotifyCh = changes
		go func() {
			for leads := range changes {
				s.isNotifiedLeader = leads
			}
		}()
	}
	if s.node.IsOn("user_snapshots") && s.node.IsOn("snapshots") {
		go s.takeSnapshots(config.SnapshotInterval, config.SnapshotThreshold)
		config.SnapshotInterval = never
	}
	if s.node.IsOn("reload_timeouts") {
		go s.shortenTimeouts(config.HeartbeatTimeout)
		config.HeartbeatTimeout *= 3
		config.ElectionTimeout *= 3
	}
}

func (s *server) takeSnapshots(interval time.Duration, threshold uint64) {
	for {
		time.Sleep(interval + rand.N(interval))
		if s.raft.AppliedIndex() < s.store.newestSnapshot().Index+threshold {
			continue
		}
		if _, err := s.mustReturn("Snapshot", func() raft.Future { return s.raft.Snapshot() }); err != nil {
			s.node.Logf("Snapshot has failed: %v", err)
		}
	}
}

// shortenTimeouts ends the long timeouts of a start, at the time when the usual one would expire.
func (s *server) shortenTimeouts(usual time.Duration) {
	time.Sleep(usual + rand.N(usual))
	check(s.reload(func(c *raft.ReloadableConfig) { c.HeartbeatTimeout, c.ElectionTimeout = usual, usual }))
}

// reload takes the lock that the documentation of ReloadableConfig demands.
func (s *server) reload(change func(*raft.ReloadableConfig)) error {
	s.reloading.Lock()
	defer s.reloading.Unlock()
	config := s.raft.ReloadableConfig()
	change(&config)
	return s.raft.ReloadConfig(config)
}
