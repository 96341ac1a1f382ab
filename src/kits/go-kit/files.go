// The node's files, which the simulator keeps. A power loss may undo or tear every change that is not synced.

package kit

import (
	"maps"
	"slices"
)

// A File is a name in the node's only directory. The first write creates it.
type File struct {
	node *Node
	name string
}

type disk struct {
	found map[string][]byte
	syncs uint64          // Begun so far.
	open  []chan struct{} // Syncs end in the order in which they began.
}

// FilesAtStart returns the names that the node has found, sorted.
func (n *Node) FilesAtStart() []string { return slices.Sorted(maps.Keys(n.disk.found)) }

func (n *Node) File(name string) File { return File{n, name} }

// ContentAtStart is empty for a missing file. It does not show later writes.
func (f File) ContentAtStart() []byte { return f.node.disk.found[f.name] }

func (f File) Write(at int, data []byte) {
	f.report("write").Number("at", uint64(at)).Bytes("bytes", data).End()
}

func (f File) Truncate(size int) { f.report("truncate").Number("length", uint64(size)).End() }
func (f File) Remove()           { f.report("remove").End() }

// Rename replaces any file of the new name. The file must not be in a sync.
func (f File) Rename(to string) File {
	f.report("rename").Text("to", to).End()
	return f.node.File(to)
}

// Sync blocks its goroutine until the earlier writes are durable. While the node starts, it stops the whole node.
func (f File) Sync() {
	if f.node.server == nil {
		f.report("sync").End()
	} else {
		f.node.disk.await(f.report("begin_sync"))
	}
}

// SyncNames makes created, renamed and removed names durable. It blocks as [File.Sync] does.
func (n *Node) SyncNames() {
	if n.server == nil {
		n.report("sync_names").End()
	} else {
		n.disk.await(n.report("begin_sync"))
	}
}

func (f File) report(kind string) *output { return f.node.report(kind).Text("file", f.name) }

func (d *disk) await(beginSync *output) {
	done := make(chan struct{})
	d.syncs, d.open = d.syncs+1, append(d.open, done)
	beginSync.Number("id", d.syncs).End()
	<-done
}

func (n *Node) onSynced(*message) {
	close(n.disk.open[0])
	n.disk.open = slices.Delete(n.disk.open, 0, 1)
}
