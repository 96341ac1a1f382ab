// The node's files, which the simulator keeps. A power loss may undo or tear every change that is not synced.

package kit

import (
	"maps"
	"slices"
	"strings"
)

// A File is a name in the node's only directory, or with the feature [Linux] a path. The first write creates it.
// Its writes never fail, and a failed sync ends the node.
type File struct {
	node *Node
	name string
}

type disk struct {
	found      map[string][]byte
	foundZeros map[string]int // The reserved bytes behind those.
	// The copy from which a node reads its writes. Without the features Linux and DiskErrors, root is nil.
	root       *inode
	inodes     uint64
	faults     writeFaults
	syncs      uint64       // Begun so far.
	open       []chan error // Syncs end in the order in which they began.
	beforeSync func(File)

	writtenInStep int // Bytes, by system calls.
}

// FilesAtStart returns the names that the node has found, sorted.
func (n *Node) FilesAtStart() []string { return slices.Sorted(maps.Keys(n.disk.found)) }

func (n *Node) File(name string) File {
	if n.disk.root != nil {
		name = strings.TrimPrefix(name, "/")
	}
	return File{n, name}
}

// Name has no slash at its beginning. The root directory is ".".
func (f File) Name() string { return f.name }

// ContentAtStart is empty for a missing file. It does not show later writes.
func (f File) ContentAtStart() []byte {
	d := &f.node.disk
	return append(slices.Clip(d.found[f.name]), make([]byte, d.foundZeros[f.name])...)
}

func (f File) Write(at int, data []byte) {
	f.reportWrite(at, data)
	if e, isCached := f.entry(); isCached {
		if e.inode() == nil {
			e.link(f.node.newFile())
		}
		e.inode().write(at, data)
	}
}

func (f File) Truncate(size int) {
	f.report("truncate").Number("length", uint64(size)).End()
	if e, isCached := f.entry(); isCached && e.inode() != nil {
		e.inode().resize(size)
	}
}

func (f File) Remove() {
	f.report("remove").End()
	if e, isCached := f.entry(); isCached {
		e.unlink()
	}
}

// Rename replaces any file of the new name. Without the feature [Linux], the file must not be in a sync.
func (f File) Rename(to string) File {
	renamed := f.node.File(to)
	f.report("rename").Text("to", renamed.name).End()
	if from, isCached := f.entry(); isCached && from.inode() != nil {
		if to, isCached := renamed.entry(); isCached && to.inode() != from.inode() {
			to.link(from.inode())
			from.unlink()
		}
	}
	return renamed
}

// Sync blocks its goroutine until the earlier writes are durable. While the node starts, it stops the whole node.
func (f File) Sync() {
	if err := f.sync(dataOnly); err != nil {
		panic("cannot sync " + f.name + ": " + err.Error())
	}
}

// SyncNames makes created, renamed and removed names durable, in all directories. It blocks as [File.Sync] does.
func (n *Node) SyncNames() {
	if err := n.sync("sync_names", n.report); err != nil {
		panic("cannot sync the names of files: " + err.Error())
	}
}

// BeforeSync sets a function that runs before each sync of a file or a directory, on its goroutine. With it, an adapter
// can [File.Describe] the writes of a store that syncs by itself.
func (n *Node) BeforeSync(observe func(File)) { n.disk.beforeSync = observe }

func (f File) report(kind string) *output {
	// The node may die at this operation, and its earlier writes to sockets have left by then.
	f.node.sockets.flush()
	return f.node.report(kind).Text("file", f.name)
}

func (f File) reportWrite(at int, data []byte) {
	f.report("write").Number("at", uint64(at)).Bytes("bytes", data).End()
}

// entry leaves it to the simulator to refuse a wrong path.
func (f File) entry() (e entry, isCached bool) {
	if f.node.disk.root == nil {
		return entry{}, false
	}
	e, errno := f.node.disk.root.walk(f.name)
	return e, errno == 0
}

// A syncScope tells fdatasync from fsync.
type syncScope bool

const dataOnly, withMetadata syncScope = false, true

func (f File) sync(scope syncScope) error {
	if observe := f.node.disk.beforeSync; observe != nil {
		observe(f)
	}
	succeed := f.beginSync()
	err := f.node.sync("sync", func(kind string) *output {
		if scope == withMetadata {
			return f.report(kind).Bool("metadata", true)
		}
		return f.report(kind)
	})
	if err == nil {
		succeed()
	}
	return err
}

func (n *Node) sync(blockingKind string, report func(kind string) *output) error {
	if n.isStarting {
		report(blockingKind).End()
		return nil
	}
	d, done := &n.disk, make(chan error, 1)
	d.syncs, d.open = d.syncs+1, append(d.open, done)
	report("begin_sync").Number("id", d.syncs).End()
	return <-done
}

func (n *Node) onSynced(*message) { n.disk.endSync(nil) }

func (d *disk) endSync(err error) {
	d.open[0] <- err
	d.open = slices.Delete(d.open, 0, 1)
}
