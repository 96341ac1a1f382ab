// What a power loss could still undo. A real process cannot know this. A workaround needs it to add a sync only where
// one is missing.

package kit

import (
	"maps"

	"kraftbed/kit/protocol"
)

// HasUnsyncedName is true if the name exists, and no sync of its directory has covered it, in this process or an
// earlier one. It needs the feature [Linux], and does not count [Node.SyncNames].
func (f File) HasUnsyncedName() bool {
	e, isCached := f.entry()
	return isCached && !e.isDots() && e.inode() != nil && e.inode() != e.directory.syncedChildren[e.name]
}

// InheritsUnsynced is true if an earlier process has written one of the first bytes of the file, and no sync has
// covered that write. It needs the feature [Linux].
func (f File) InheritsUnsynced(firstBytes int) bool {
	i := f.inode()
	return i != nil && i.unsyncedFrom != nil && *i.unsyncedFrom < firstBytes
}

func (f File) inode() *inode {
	if e, isCached := f.entry(); isCached {
		return e.inode()
	}
	return nil
}

func (e entry) restoreUnsynced(found protocol.Unsynced) {
	if e.inode().unsyncedFrom = found.From; !found.Name {
		e.directory.syncedChildren[e.name] = e.inode()
	}
}

// beginSync returns the function to call when the sync has succeeded.
func (f File) beginSync() (succeed func()) {
	i := f.inode()
	if i == nil {
		return func() {}
	}
	covered := maps.Clone(i.children)
	return func() { i.syncedChildren, i.unsyncedFrom = covered, nil }
}
