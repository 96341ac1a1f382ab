// Mappings. A mapped file has a copy in real memory, made with memfd_create, and the real kernel maps that copy. So a
// write to a read-only mapping, or a read behind the end of the file, is a fault as on Linux.

package kit

import (
	"fmt"
	"slices"
	"syscall"
	"unsafe"
)

type mapping struct {
	address, size uintptr
	inode         *inode // nil for anonymous memory.
	isSynced      bool   // By msync, because it is shared and its file is open for writing.
}

// A memoryFile is the mirror of a mapped file.
type memoryFile struct {
	kernel *kernel
	fd     uintptr
}

const (
	sysMemfdCreate, memfdCloseOnExec = 319, 1
	// The last four change only when memory is filled or swapped.
	knownMapFlags = syscall.MAP_TYPE | syscall.MAP_ANONYMOUS |
		syscall.MAP_NORESERVE | syscall.MAP_POPULATE | syscall.MAP_NONBLOCK | syscall.MAP_LOCKED
)

func (k *kernel) mmap(c systemCall) (int, errno) {
	m, fd := mapping{size: c.arguments[1]}, ^uintptr(0)
	protection, flags, offset := c.arguments[2], c.arguments[3], c.arguments[5]
	switch f, isFile := k.find(c.fd(4)).(*openFile); {
	case flags&syscall.MAP_FIXED != 0:
		return 0, k.refuse(c, " at a fixed address")
	case flags&^knownMapFlags != 0:
		return 0, k.refuse(c, " with these flags")
	case c.int(1) <= 0 || offset%blockBytes != 0 || flags&syscall.MAP_TYPE == 0:
		return 0, syscall.EINVAL
	case flags&syscall.MAP_ANONYMOUS != 0:
	case k.find(c.fd(4)) == nil:
		return 0, syscall.EBADF
	case !isFile:
		return 0, k.refuse(c, " except for a file")
	case !f.canRead():
		return 0, syscall.EACCES
	case f.inode.isDirectory():
		return 0, syscall.ENODEV
	case flags&syscall.MAP_SHARED != 0 && protection&syscall.PROT_WRITE != 0:
		return 0, k.refuse(c, " for a mapping that writes to its file")
	default:
		m.inode, fd = f.inode, k.mirrorOf(f.inode).fd
		m.isSynced = flags&syscall.MAP_SHARED != 0 && f.canWrite()
	}
	flags = flags&(syscall.MAP_TYPE|syscall.MAP_ANONYMOUS) | syscall.MAP_NORESERVE
	m.address = k.callLinux(syscall.SYS_MMAP, 0, m.size, protection, flags, fd, offset)
	k.mappings = append(k.mappings, m)
	return int(m.address), 0
}

func (k *kernel) munmap(c systemCall) errno {
	address, size := c.arguments[0], c.arguments[1]
	at := slices.IndexFunc(k.mappings, func(m mapping) bool { return m.address == address && m.size == size })
	if at < 0 {
		return k.refuse(c, " except for a whole mapping of the node")
	}
	k.unmap(at)
	return 0
}

// madvise follows the advice that changes what a read returns. The others only change speed.
func (k *kernel) madvise(c systemCall) errno {
	switch {
	case c.arguments[0]%blockBytes != 0:
		return syscall.EINVAL
	case c.int(2) == syscall.MADV_REMOVE:
		return syscall.EOPNOTSUPP
	case c.int(2) != syscall.MADV_DONTNEED:
	case k.mappingAt(c) == nil:
		return k.refuse(c, " with MADV_DONTNEED outside of a mapping of the node")
	default:
		k.callLinux(syscall.SYS_MADVISE, c.arguments[0], c.arguments[1], syscall.MADV_DONTNEED)
	}
	return 0
}

// msync has no pages of the mapping to write, but Linux also syncs what write has changed.
func (k *kernel) msync(c systemCall) errno {
	switch m := k.mappingAt(c); {
	case m == nil:
		return syscall.ENOMEM
	case m.isSynced && c.int(2)&syscall.MS_SYNC != 0:
		return k.sync(m.inode, dataOnly)
	}
	return 0
}

// mappingAt returns the mapping that has the range of the first two arguments, or nil.
func (k *kernel) mappingAt(c systemCall) *mapping {
	for i, m := range k.mappings {
		if m.address <= c.arguments[0] && c.arguments[0]+c.arguments[1] <= m.address+m.size {
			return &k.mappings[i]
		}
	}
	return nil
}

// release frees what the collector cannot, when the node has ended.
func (k *kernel) release() {
	for len(k.mappings) > 0 {
		k.unmap(0)
	}
}

func (k *kernel) unmap(at int) {
	m := k.mappings[at]
	k.mappings = slices.Delete(k.mappings, at, at+1)
	k.callLinux(syscall.SYS_MUNMAP, m.address, m.size)
	if m.inode != nil && !slices.ContainsFunc(k.mappings, func(other mapping) bool { return other.inode == m.inode }) {
		k.callLinux(syscall.SYS_CLOSE, k.mirrorOf(m.inode).fd)
		m.inode.mirror = nil
	}
}

func (k *kernel) mirrorOf(i *inode) memoryFile {
	if i.mirror == nil {
		var emptyName byte
		i.mirror = memoryFile{k, k.callLinux(sysMemfdCreate, uintptr(unsafe.Pointer(&emptyName)), memfdCloseOnExec)}
		i.mirror.resize(i.size)
		i.mirror.write(0, i.data)
	}
	return i.mirror.(memoryFile)
}

func (m memoryFile) resize(size int) { m.kernel.callLinux(syscall.SYS_FTRUNCATE, m.fd, uintptr(size)) }

func (m memoryFile) write(at int, data []byte) {
	for len(data) > 0 {
		size := m.kernel.callLinux(syscall.SYS_PWRITE64, m.fd,
			uintptr(unsafe.Pointer(&data[0])), uintptr(len(data)), uintptr(at))
		at, data = at+int(size), data[size:]
	}
}

// callLinux makes a real system call. Its failure would not replay, so it leaves the run undecided.
//
//go:uintptrescapes
func (k *kernel) callLinux(number uintptr, arguments ...uintptr) uintptr {
	var a [6]uintptr
	copy(a[:], arguments)
	k.node.scheduler.SetKernel(nil)
	result, _, err := syscall.RawSyscall6(number, a[0], a[1], a[2], a[3], a[4], a[5])
	k.node.scheduler.SetKernel(k)
	if err != 0 {
		k.giveUp(fmt.Sprintf("the real system call %d for a mapping fails: %v", number, err))
	}
	return result
}
