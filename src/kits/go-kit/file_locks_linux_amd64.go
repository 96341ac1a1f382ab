// Advisory locks: flock, and the ranges of fcntl. The two kinds do not see each other.

package kit

import (
	"math"
	"slices"
	"syscall"
)

type fileLock struct {
	inode    *inode
	owner    *openFile // nil for a classic lock of fcntl, which belongs to the process.
	isFlock  bool
	mode     int16 // F_RDLCK, F_WRLCK, or in a request F_UNLCK.
	from, to int
}

// The commands of fcntl for locks that belong to an open file.
const (
	getOwnLock   = 36
	setOwnLock   = 37
	awaitOwnLock = 38
)

func (f *openFile) lockWhole(operation int) errno {
	modes := map[int]int16{
		syscall.LOCK_SH: syscall.F_RDLCK, syscall.LOCK_EX: syscall.F_WRLCK, syscall.LOCK_UN: syscall.F_UNLCK,
	}
	mode, isKnown := modes[operation&^syscall.LOCK_NB]
	if !isKnown {
		return syscall.EINVAL
	}
	wanted := fileLock{inode: f.inode, owner: f, isFlock: true, mode: mode, to: math.MaxInt}
	// Linux drops the old lock even if the new one is refused.
	f.kernel.unlock(wanted)
	if operation&syscall.LOCK_NB == 0 {
		f.kernel.awaitLock(wanted)
	}
	return f.kernel.tryLock(wanted)
}

func (f *openFile) lockRange(c systemCall) errno {
	k, command, wanted := f.kernel, c.int(1), fileLock{inode: f.inode, to: math.MaxInt}
	switch command {
	case getOwnLock, setOwnLock, awaitOwnLock:
		wanted.owner = f
	case syscall.F_GETLK, syscall.F_SETLK, syscall.F_SETLKW:
	default:
		return k.refuse(c, " for this command")
	}
	request := pointer[syscall.Flock_t](c, 2)
	wanted.mode, wanted.from = request.Type, f.origin(int(request.Whence))+int(request.Start)
	if end := wanted.from + int(request.Len); request.Len != 0 {
		wanted.from, wanted.to = min(wanted.from, end), max(wanted.from, end)
	}
	switch {
	case wanted.from < 0 || wanted.mode < 0 || wanted.mode > syscall.F_UNLCK:
		return syscall.EINVAL
	case command == getOwnLock || command == syscall.F_GETLK:
		request.Type = syscall.F_UNLCK
		if at := slices.IndexFunc(k.locks, wanted.conflictsWith); at >= 0 {
			*request = k.locks[at].description()
		}
		return 0
	case wanted.mode == syscall.F_RDLCK && !f.canRead(), wanted.mode == syscall.F_WRLCK && !f.canWrite():
		return syscall.EBADF
	case command == awaitOwnLock || command == syscall.F_SETLKW:
		k.awaitLock(wanted)
	}
	return k.tryLock(wanted)
}

func (f *openFile) release() {
	k := f.kernel
	k.locks = slices.DeleteFunc(k.locks, func(l fileLock) bool {
		return l.owner == f || l.owner == nil && l.inode == f.inode
	})
	k.unlocked.Broadcast()
}

func (k *kernel) awaitLock(wanted fileLock) {
	for slices.ContainsFunc(k.locks, wanted.conflictsWith) {
		k.unlocked.Wait()
	}
}

func (k *kernel) tryLock(wanted fileLock) errno {
	if slices.ContainsFunc(k.locks, wanted.conflictsWith) {
		return syscall.EAGAIN
	}
	if k.unlock(wanted); wanted.mode != syscall.F_UNLCK {
		k.locks = append(k.locks, wanted)
	}
	return 0
}

// unlock cuts a range out of its owner's locks.
func (k *kernel) unlock(freed fileLock) {
	for at, held := range k.locks {
		if held.owner == freed.owner && held.overlaps(freed) {
			k.locks[at].to, held.from = freed.from, freed.to
			k.locks = append(k.locks, held)
		}
	}
	k.locks = slices.DeleteFunc(k.locks, func(l fileLock) bool { return l.from >= l.to })
	k.unlocked.Broadcast()
}

func (l fileLock) overlaps(other fileLock) bool {
	return l.inode == other.inode && l.isFlock == other.isFlock && l.from < other.to && other.from < l.to
}

func (l fileLock) conflictsWith(held fileLock) bool {
	isExclusive := l.mode == syscall.F_WRLCK || held.mode == syscall.F_WRLCK
	return l.mode != syscall.F_UNLCK && isExclusive && l.owner != held.owner && l.overlaps(held)
}

func (l fileLock) description() syscall.Flock_t {
	described := syscall.Flock_t{Type: l.mode, Start: int64(l.from), Pid: -1}
	if l.to != math.MaxInt {
		described.Len = int64(l.to - l.from)
	}
	return described
}
