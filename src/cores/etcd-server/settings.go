// The settings that each run draws. They are far below etcd's defaults, so that a short run has snapshots and several
// segments of the WAL.

package main

import (
	"net/url"
	"reflect"
	"time"

	"go.etcd.io/etcd/server/v3/embed"

	"kraftbed/kit"
)

// The size of a segment is a package variable, so it cannot differ between the runs of a process.
func init() { *walSegmentBytes = 8 << 10 }

func settings() map[string]kit.Setting {
	all := map[string]kit.Setting{
		"pre_vote":            kit.Switch(),
		"learners":            kit.Switch(),
		"watches":             kit.Range(1, 31),
		"padding_bytes":       kit.Range(64, 4000),
		"snapshot_count":      kit.Range(2, 127),
		"catch_up_entries":    kit.Range(1, 15),
		"kept_files":          kit.Range(2, 5),
		"batch_ms":            kit.Range(20, 100),
		"compaction_batch":    kit.Range(1, 255),
		"kept_revisions":      kit.Range(1, 200),
		"compact_every_ms":    kit.Range(500, 50_000),
		"defragment_every_ms": kit.Range(500, 50_000),
		"rewatch_every_ms":    kit.Range(500, 50_000),
	}
	for cure := range cures {
		all[cure] = cureSetting(cure)
	}
	return all
}

// etcd's defaults. It neither compacts nor defragments on its own, and the scenario's clients make the load.
var deployed = map[string]any{
	"pre_vote": true, "election_ticks": 10, "snapshot_count": 10_000, "catch_up_entries": 5000, "kept_files": 5,
	"batch_ms": 100, "compaction_batch": 1000, "compact_every_ms": neverMs, "defragment_every_ms": neverMs,
	"rewatch_every_ms": neverMs, "kept_revisions": 200, "watches": 1, "padding_bytes": 64, "workload_rate": 0,
}

const neverMs = 1 << 40

func applySettings(c *embed.Config, node *kit.Node) {
	c.PreVote, c.EnableGRPCGateway = node.IsOn("pre_vote"), false
	c.SnapshotCount = uint64(node.Number("snapshot_count", 100))
	c.SnapshotCatchUpEntries = uint64(node.Number("catch_up_entries", 10))
	c.BackendBatchInterval = time.Duration(node.Number("batch_ms", 100)) * time.Millisecond
	set(c, uint(node.Number("kept_files", 5)), "MaxWalFiles", "MaxSnapFiles")
	set(c, node.Number("compaction_batch", 1000), "CompactionBatchLimit", "ExperimentalCompactionBatchLimit")
	// The check refuses changes of members until five seconds after the last fault.
	c.StrictReconfigCheck = false
}

func setURLs(c *embed.Config, peer, client *url.URL) {
	set(c, []url.URL{*peer}, "ListenPeerUrls", "AdvertisePeerUrls", "LPUrls", "APUrls")
	set(c, []url.URL{*client}, "ListenClientUrls", "AdvertiseClientUrls", "LCUrls", "ACUrls")
}

// set assigns to those of these public fields that this version of etcd has.
func set(c *embed.Config, value any, names ...string) {
	for _, name := range names {
		if field := reflect.ValueOf(c).Elem().FieldByName(name); field.IsValid() {
			field.Set(reflect.ValueOf(value))
		}
	}
}
