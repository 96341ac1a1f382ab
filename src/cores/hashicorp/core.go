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

func declare(name string) kit.Core {
	settings := map[string]kit.Setting{
		"pre_vote":       kit.Switch(),
		"batch_apply":    kit.Switch(),
		"append_entries": kit.Range(1, 64),
		"rpcs_in_flight": kit.Range(1, 8),
		"trailing_logs":  kit.Range(0, 255),
	}
	for _, cure := range cures {
		settings[cure] = kit.Off()
	}
	return kit.Core{
		Name:           name,
		Version:        version(),
		SourceHash:     folderHash,
		Packages:       []string{library},
		Features:       []kit.Feature{kit.Entries, kit.Labels, kit.Snapshots, kit.InitialState, kit.SeparateVoteWrites},
		HasObservers:   true,
		Settings:       settings,
		ReportingCures: []string{clearOldCandidate},
		Promises: map[string][]string{
			"prompt_handover": {}, "leader_steps_down": {}, "datagram_reads": {}, "harmless_isolation": {"pre_vote"},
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
