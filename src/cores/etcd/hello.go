package main

import (
	"runtime"
	"runtime/debug"
	"strings"
)

const library = "go.etcd.io/raft/v3"

// folderHash identifies the library's sources if they come from a folder. kraftbed's build sets it.
var folderHash string

// hello is the answer to the first message.
func hello() map[string]any {
	version, libraries := build()
	flag := []bool{false, true}
	return map[string]any{
		"type": "hello_ok", "protocol": 1, "name": "etcd", "version": version,
		"runtime": runtime.Version(), "libraries": libraries,
		"wire": "opaque", "files": "opaque", "disk": "blocking",
		"operations": []string{"append", "read"}, "reads": "linearizable", "records": "new",
		"view": strings.Fields("role epoch leader vote high_watermark log_end"),
		"faults": strings.Fields(`cut cut_one_way isolate reset stall jitter drop duplicate reorder pause drift kill power
			torn lost_sectors lost_entries slow_sync failed_sync kill_in_recovery shutdown resign`),
		"features": strings.Fields(`log entries labels snapshots members members_when_applied joint_changes joins background_syncs resets
			settings promises habits limits cures deployed`),
		"cures": declaredCures(),
		"settings": map[string]any{
			"pre_vote": flag, "check_quorum": flag, "joint_always": flag,
			"message_bytes": []int{0, 1 << 20}, "inflight_messages": []int{1, 32}, "inflight_bytes": []int{256, 1 << 24},
			"entries_kept": []int{0, 255}, "apply_bytes": []int{1, 1 << 20}, "uncommitted_bytes": []int{1 << 10, uncommittedBytesMax},
			"async_storage": flag, "stall_ticks": []int{1, 15}, "late_advance": flag, "keeps_applied": flag,
			"short_reads": flag, "late_compaction": flag, "snapshot_on_demand": flag,
			"report_ticks": []int{1, 15}, "reports_only_failures": flag, "suspects_leader": flag, "stray_calls": flag,
		},
		// As etcd's server configures the library.
		"deployed": map[string]any{
			"pre_vote": true, "check_quorum": true, "message_bytes": 1 << 20, "apply_bytes": 1 << 20,
			"inflight_messages": 512, "inflight_bytes": 1 << 30, "entries_kept": 5000, "stall_ticks": 1, "report_ticks": 1,
			"uncommitted_bytes": uncommittedBytesMax,
		},
		"limits": map[string]string{"appends_in_flight": "inflight_messages"},
		"habits": map[string][]string{
			"leases": {"check_quorum"}, "unprompted_campaigns": {"stray_calls", "suspects_leader"}, "early_snapshots": {"stray_calls"},
		},
		"promises": map[string][]string{
			"calm_answers": {}, "prompt_handover": {}, "datagram_reads": {},
			"confirmed_reads": {}, "caught_up_successor": {}, "handover_gives_up": {}, "applies_before_campaign": {},
			"adopts_epochs": {}, "proved_commits": {}, "prompt_reads": {},
			"harmless_isolation": {"pre_vote", "check_quorum"}, "leader_steps_down": {"check_quorum"}, "harmless_removal": {"check_quorum"},
		},
	}
}

// build returns the library's version, and the checksum of each module.
func build() (version string, sums map[string]string) {
	version, sums = "unknown", map[string]string{}
	info, isKnown := debug.ReadBuildInfo()
	if !isKnown {
		return version, sums
	}
	for _, module := range info.Deps {
		switch {
		case module.Path == "kraftbed/kit": // It is a part of the adapter.
		case module.Replace != nil:
			version, sums[module.Path] = folderVersion, module.Replace.Sum+folderHash
		case module.Path == library:
			version = strings.TrimPrefix(module.Version, "v")
			fallthrough
		default:
			sums[module.Path+"@"+module.Version] = module.Sum
		}
	}
	return version, sums
}
