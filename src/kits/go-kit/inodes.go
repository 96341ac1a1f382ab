// The node's own copy of its files and directories, which answers reads. It writes no output.

package kit

import (
	"path"
	"slices"
	"strings"
	"syscall"
	"time"

	"kraftbed/kit/protocol"
)

type inode struct {
	number   uint64
	links    []entry           // The root has none, and neither has a removed file.
	children map[string]*inode // nil for a file.
	isInDev  bool              // It is /dev, or a device.
	// The simulator keeps neither of these, so a restart resets them.
	permissions uint32
	modified    time.Time

	data      []byte // Zeros follow, up to the size.
	size      int
	allocated int    // A write below this needs no new space.
	syncs     int    // Under way.
	isShared  bool   // ContentAtStart has the same data.
	mirror    mirror // nil unless the file is mapped.

	syncedChildren map[string]*inode // At the beginning of the last sync that has succeeded.
	unsyncedFrom   *int              // The first byte that an earlier process has left unsynced, if any.
}

// A mirror gets each change of a file's content.
type mirror interface {
	write(at int, data []byte)
	resize(size int)
}

// An entry is a name in a directory, which may be free.
type entry struct {
	directory *inode
	name      string
}

const (
	rootInode    = 1
	nameBytesMax = 255
	blockBytes   = 4096
)

// mount builds the copy from the message start.
func (n *Node) mount(start *message) {
	d := &n.disk
	d.root, d.found, d.foundZeros = n.newDirectory(), map[string][]byte{}, map[string]int{}
	d.faults = writeFaults{fullOneIn: start.DiskFull, hasFailedPages: n.IsOn(keepFailedPages)}
	for i, found := range start.Tree {
		e, _ := d.root.walk(found.Path)
		switch {
		case found.Directory:
			e.link(n.newDirectory())
		case found.Link != "":
			first, _ := d.root.walk(found.Link)
			e.link(first.inode())
		default:
			e.link(n.restoredFile(found))
		}
		e.restoreUnsynced(start.Unsynced[i])
		if file := e.inode(); !file.isDirectory() {
			d.found[found.Path], d.foundZeros[found.Path] = file.data, file.size-len(file.data)
		}
	}
}

func (n *Node) restoredFile(found protocol.TreeEntry) *inode {
	file := n.newFile()
	for _, part := range slices.Backward(found.Parts) {
		file.write(part.At, part.Bytes)
	}
	file.size, file.isShared = found.Length, true
	file.allocate(found.Length)
	return file
}

func (n *Node) newFile() *inode {
	n.disk.inodes++
	return &inode{number: n.disk.inodes, permissions: 0o600, modified: time.Now()}
}

func (n *Node) newDirectory() *inode {
	directory := n.newFile()
	directory.permissions, directory.children = 0o700, map[string]*inode{}
	directory.syncedChildren = map[string]*inode{}
	return directory
}

func (i *inode) isDirectory() bool { return i.children != nil }
func (i *inode) isRemoved() bool   { return len(i.links) == 0 && i.number != rootInode }

// path is "." for the root. The inode must not be removed.
func (i *inode) path() string {
	if i.number == rootInode {
		return "."
	}
	return i.links[0].path()
}

// walk follows a path from this directory up to its last name.
func (i *inode) walk(relative string) (entry, syscall.Errno) {
	e := entry{i, "."}
	for name := range strings.FieldsFuncSeq(relative, func(letter rune) bool { return letter == '/' }) {
		switch e = (entry{e.inode(), name}); {
		case e.directory == nil:
			return e, syscall.ENOENT
		case !e.directory.isDirectory():
			return e, syscall.ENOTDIR
		case len(name) > nameBytesMax:
			return e, syscall.ENAMETOOLONG
		}
	}
	return e, 0
}

// contains is also true for the directory itself.
func (i *inode) contains(directory *inode) bool {
	return directory == i || len(directory.links) > 0 && i.contains(directory.links[0].directory)
}

func (i *inode) read(at int, into []byte) int {
	into = into[:max(0, min(len(into), i.size-at))]
	clear(into[copy(into, i.data[min(at, len(i.data)):]):])
	return len(into)
}

func (i *inode) write(at int, data []byte) {
	if len(data) == 0 {
		return
	}
	if i.isShared {
		i.data, i.isShared = slices.Clone(i.data), false
	}
	end := at + len(data)
	i.data = append(i.data, make([]byte, max(0, end-len(i.data)))...)
	copy(i.data[at:], data)
	i.size, i.modified = max(i.size, end), time.Now()
	i.allocate(end)
	if i.mirror != nil {
		i.mirror.write(at, i.data[at:end])
	}
}

func (i *inode) resize(size int) {
	i.data, i.size, i.modified = i.data[:min(size, len(i.data))], size, time.Now()
	i.allocated = min(i.allocated, wholeBlocks(size))
	if i.mirror != nil {
		i.mirror.resize(size)
	}
}

func (i *inode) allocate(end int) { i.allocated = max(i.allocated, wholeBlocks(end)) }

func wholeBlocks(size int) int { return (size + blockBytes - 1) / blockBytes * blockBytes }

// inode is nil for a free name.
func (e entry) inode() *inode {
	switch {
	case e.name == ".." && len(e.directory.links) > 0:
		return e.directory.links[0].directory
	case e.isDots():
		return e.directory
	}
	return e.directory.children[e.name]
}

func (e entry) isDots() bool { return e.name == "." || e.name == ".." }
func (e entry) path() string { return path.Join(e.directory.path(), e.name) }

// link replaces what the entry has named.
func (e entry) link(i *inode) {
	e.unlink()
	e.directory.children[e.name], i.links = i, append(i.links, e)
}

func (e entry) unlink() {
	if i := e.directory.children[e.name]; i != nil {
		i.links = slices.DeleteFunc(i.links, func(link entry) bool { return link == e })
		delete(e.directory.children, e.name)
	}
}
