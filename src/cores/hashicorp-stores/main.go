// Command hashicorp-stores runs github.com/hashicorp/raft on raft-boltdb or raft-wal, and on FileSnapshotStore.
// All files that do not concern these stores are links to the adapter hashicorp.
// Build it with `go run kraftbed/kit/build -o core .`.
package main

import (
	"fmt"

	"kraftbed/kit"
)

const walSetting, segmentSetting = "raft_wal", "wal_segment_bytes"

func main() {
	core := declare("hashicorp-stores")
	core.Features = append(core.Features, kit.Linux)
	core.Packages = append(core.Packages, "github.com/hashicorp/raft-wal")
	core.Settings[walSetting], core.Settings[segmentSetting] = kit.Switch(), kit.Range(1<<10, 1<<20)
	// raft-wal's default, 64 MiB, would fill the memory of a run.
	core.Deployed[segmentSetting] = 1 << 20
	kit.Main(core, func(node *kit.Node) *limited { return &limited{server: start(node)} })
}

// A limited server refuses a flood of appends. The library would queue them all, and these stores need several syncs
// for each batch, so on a slow disk the queue would outlast the run.
type limited struct {
	*server
	openAppends int
}

const openAppendsMax = 32

func (l *limited) Append(value []byte) (uint64, error) {
	if l.openAppends == openAppendsMax {
		return 0, fmt.Errorf("%w: %d appends are open", kit.ErrRefused, openAppendsMax)
	}
	l.openAppends++
	defer func() { l.openAppends-- }()
	return l.server.Append(value)
}
