// Failed writes and syncs. The simulator says when writes fail, and the node reports each one.

package kit

import (
	"slices"
	"syscall"
)

// DiskErrors lets [Journal.TryWrite] fail. A node that has got such an error may end, and is started again.
// The feature [Linux] includes it.
const DiskErrors Feature = "disk_errors"

// With this switch, a restarted process still reads what a failed sync has not written.
const keepFailedPages = "keep_failed_pages"

func (c *Core) hasDiskErrors() bool { return c.has(DiskErrors) || c.has(Linux) }

// declareDiskErrors completes the answer to hello.
func declareDiskErrors(hello map[string]any) {
	features := slices.DeleteFunc(hello["features"].([]Feature), func(f Feature) bool { return f == DiskErrors })
	hello["features"] = append(features, "directories", DiskErrors)
	hello["faults"] = append(hello["faults"].([]string), "disk_full")
	if settings := hello["settings"].(map[string]Setting); settings[keepFailedPages] == (Setting{}) {
		settings[keepFailedPages] = Off()
	}
}

type writeFaults struct {
	fullOneIn uint32 // 0 while the disk has space.
	failsNext bool
	// The cache may have bytes that the disk lacks, and that no sync writes.
	hasFailedPages bool
}

func (n *Node) onDiskFull(m *message) { n.disk.faults.fullOneIn = m.OneIn }
func (n *Node) onFailWrite(*message)  { n.disk.faults.failsNext = true }
func (n *Node) onDiskOK(*message)     { n.disk.faults.fullOneIn, n.disk.faults.failsNext = 0, false }

func (n *Node) onSyncFailed(*message) {
	n.disk.faults.hasFailedPages = true
	n.disk.endSync(syscall.EIO)
}

// lacksSpace decides about an operation that needs a new block.
func (f File) lacksSpace() bool {
	oneIn := f.node.disk.faults.fullOneIn
	isFull := oneIn > 0 && f.node.scheduler.Draw(oneIn) == 0
	if isFull {
		f.report("write_failed").Text("error", "no_space").End()
	}
	return isFull
}

// failsWrite decides about any write.
func (f File) failsWrite() bool {
	fails := f.node.disk.faults.failsNext
	if fails {
		f.node.disk.faults.failsNext = false
		f.report("write_failed").Text("error", "io").End()
	}
	return fails
}
