// The features, settings and version that the adapter declares.

package main

import (
	"runtime/debug"
	"strings"

	"kraftbed/kit"
)

const (
	library = "github.com/hashicorp/raft"
	// Sources in a folder name no version.
	folderVersion = "1.8.x"
)

// folderHash identifies the library's sources if they come from a folder. kraftbed's build sets it.
var folderHash string

// The real stores run without these two.
const liveBootstrapSetting, restoreCommittedSetting = "live_bootstrap", "restore_committed_logs"

// The library's defaults.
var deployed = map[string]any{
	"pre_vote": true, "short_lease": true, "real_timeouts": true, "append_entries": 64, "rpcs_in_flight": 2,
	"trailing_logs": 10240, "cached_entries": 512, "snapshot_delay_percent": 0, "pooled_connections": 3,
}

func declare(name string) kit.Core {
	kit.DeclareLimit(kit.EntriesPerAppend, "append_entries")
	settings := map[string]kit.Setting{
		"pre_vote":         kit.Switch(),
		"batch_apply":      kit.Switch(),
		"append_entries":   kit.Range(1, 1024),
		"rpcs_in_flight":   kit.Range(1, 8),
		"trailing_logs":    kit.Range(0, 255),
		"short_lease":      kit.Switch(),
		"reload_timeouts":  kit.Switch(),
		"notify_channel":   kit.Switch(),
		"named_successor":  kit.Switch(),
		"address_provider": kit.Switch(),
		extraCallsSetting:  kit.Switch(),
		barrierReads:       kit.Off(),

		"pooled_connections":     kit.Range(1, 4),
		"log_cache":              kit.Switch(),
		"cached_entries":         kit.Range(1, 512),
		"batching_fsm":           kit.Switch(),
		"configuration_store":    kit.Switch(),
		"no_restore_on_start":    kit.Switch(),
		"user_snapshots":         kit.Switch(),
		"snapshot_delay_percent": kit.Range(0, 127), // Of the election timeout, at most.
	}
	for _, name := range cureNames {
		settings[name] = kit.Off()
	}
	return kit.Core{
		Name:           name,
		Version:        version(),
		SourceHash:     folderHash,
		Packages:       []string{library},
		Features:       []kit.Feature{kit.Entries, kit.Labels, kit.Snapshots, kit.InitialState, kit.SeparateVoteWrites},
		HasObservers:   true,
		Settings:       settings,
		Deployed:       deployed,
		ReportingCures: cureNames,
		Habits:         map[string][]string{"leases": {}, "calls_time_out": {}},
		Promises: map[string][]string{
			"prompt_handover": {}, "leader_steps_down": {}, "datagram_reads": {}, "harmless_isolation": {"pre_vote"},
			"caught_up_successor": {}, "proved_commits": {}, "harmless_removal": {}, "prompt_reads": {},
		},
	}
}

func version() string {
	if build, isKnown := debug.ReadBuildInfo(); isKnown {
		for _, module := range build.Deps {
			if module.Path == library && module.Replace == nil {
				return strings.TrimPrefix(module.Version, "v")
			}
		}
	}
	return folderVersion
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}
