// The system calls on an open file or directory. A removed file lives on in memory, and writes no output.

package kit

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"hash/crc32"
	"io"
	"maps"
	"slices"
	"syscall"
)

type openFile struct {
	kernel   *kernel
	inode    *inode
	flags    int
	position int
	names    []string // Of a directory, when the listing began.
}

const (
	keepSize           = 1 // A mode of fallocate.
	seekData, seekHole = 3, 4
	sectorBytes        = 512
	reservedZerosMin   = 16 << 10
	// The protocol's limits for the end of a write, and for any integer.
	writtenBytesMax  = 128 << 20
	reservedBytesMax = 1<<53 - 1
)

func (f *openFile) handle(c systemCall) (int, errno) {
	switch c.number {
	case syscall.SYS_PREAD64:
		return f.readAt(c.int(3), c.bytes(1))
	case syscall.SYS_PWRITE64:
		f.kernel.schedulingPoint()
		return f.writeAt(f.placeOfWrite(c.int(3)), c.bytes(1))
	case syscall.SYS_LSEEK:
		return f.seek(c)
	case syscall.SYS_FSYNC:
		return 0, f.sync(withMetadata)
	case syscall.SYS_FDATASYNC:
		return 0, f.sync(dataOnly)
	case sysSyncfs:
		return 0, f.kernel.syncAll()
	case syscall.SYS_PWRITEV:
		f.kernel.schedulingPoint()
		return f.writeAt(f.placeOfWrite(c.int(3)), c.gathered())
	case syscall.SYS_PREADV:
		return c.scatter(func(into []byte) (int, errno) { return f.readAt(c.int(3), into) })
	case syscall.SYS_FCHOWN:
		return 0, changeOwner(c.fd(1), c.fd(2))
	case syscall.SYS_FTRUNCATE:
		return 0, f.truncate(c.int(1))
	case syscall.SYS_FALLOCATE:
		return 0, f.allocate(c)
	case syscall.SYS_GETDENTS64:
		return f.list(c.bytes(1))
	case syscall.SYS_FLOCK:
		return 0, f.lockWhole(c.int(1))
	case syscall.SYS_FCNTL:
		return 0, f.lockRange(c)
	case syscall.SYS_FCHDIR:
		return 0, f.kernel.changeDirectory(f.inode)
	case syscall.SYS_FSTAT:
		*pointer[syscall.Stat_t](c, 1) = f.inode.status()
	case syscall.SYS_FSTATFS:
		*pointer[syscall.Statfs_t](c, 1) = f.kernel.fileSystem()
	case syscall.SYS_FCHMOD:
		f.inode.permissions = uint32(c.int(1)) & permissionBits
	case syscall.SYS_FADVISE64, syscall.SYS_READAHEAD:
	case syscall.SYS_SYNC_FILE_RANGE:
		// It flushes neither metadata nor the cache of the drive, so it makes nothing durable.
	default:
		return 0, f.kernel.refuse(c, " for a file")
	}
	return 0, 0
}

func (f *openFile) statusFlags() *int { return &f.flags }
func (f *openFile) canRead() bool     { return f.flags&syscall.O_ACCMODE != syscall.O_WRONLY }
func (f *openFile) canWrite() bool    { return f.flags&syscall.O_ACCMODE != syscall.O_RDONLY }
func (f *openFile) file() File        { return File{f.kernel.node, f.inode.path()} }

func (f *openFile) read(into []byte) (int, errno) {
	size, err := f.readAt(f.position, into)
	f.position += size
	return size, err
}

func (f *openFile) readAt(at int, into []byte) (int, errno) {
	switch {
	case at < 0:
		return 0, syscall.EINVAL
	case !f.canRead():
		return 0, syscall.EBADF
	case f.inode.isDirectory():
		return 0, syscall.EISDIR
	case f.isMisaligned(at, into):
		return 0, syscall.EINVAL
	}
	return f.inode.read(at, into), 0
}

func (f *openFile) write(data []byte) (int, errno) {
	f.kernel.schedulingPoint()
	at := f.placeOfWrite(f.position)
	size, err := f.writeAt(at, data)
	if size > 0 {
		f.position = at + size
	}
	return size, err
}

func (f *openFile) placeOfWrite(wanted int) int {
	if f.flags&syscall.O_APPEND != 0 {
		return f.inode.size
	}
	return wanted
}

func (f *openFile) writeAt(at int, data []byte) (int, errno) {
	i := f.inode
	switch {
	case at < 0:
		return 0, syscall.EINVAL
	case !f.canWrite():
		return 0, syscall.EBADF
	case len(data) == 0:
		return 0, 0
	case f.isMisaligned(at, data):
		return 0, syscall.EINVAL
	case at > reservedBytesMax-len(data):
		return 0, syscall.EFBIG
	case i.isRemoved():
		f.store(at, data)
		return len(data), 0
	case f.kernel.node.disk.faults.fullOneIn > 0 && at < i.allocated:
		// A full disk takes what fits. The error comes with the rest.
		data = data[:min(len(data), i.allocated-at)]
	}
	file := f.file()
	if file.failsWrite() {
		return 0, syscall.EIO
	}
	if at+len(data) > i.allocated && file.lacksSpace() {
		return 0, syscall.ENOSPC
	}
	f.store(at, data)
	if f.flags&syscall.O_DSYNC != 0 {
		return len(data), f.sync(f.flags&syscall.O_SYNC == syscall.O_SYNC)
	}
	return len(data), 0
}

// isMisaligned does not look at the address of the data, which may differ in a replay.
func (f *openFile) isMisaligned(at int, data []byte) bool {
	return f.flags&syscall.O_DIRECT != 0 && (at%sectorBytes != 0 || len(data)%sectorBytes != 0)
}

// store turns many zeros behind the written part of a file into a reservation, which needs no memory.
func (f *openFile) store(at int, data []byte) {
	i, end := f.inode, at+len(data)
	if len(data) >= reservedZerosMin {
		if used := max(len(bytes.TrimRight(data, "\x00")), len(i.data)-at); len(data)-used >= reservedZerosMin {
			data = data[:used]
		}
	}
	if len(data) > 0 && at+len(data) > writtenBytesMax {
		f.kernel.giveUp("a write beyond 128 MiB is not simulated, in " + callers(16))
	}
	if len(data) > 0 && !i.isRemoved() {
		f.kernel.node.disk.writtenInStep += len(data)
		f.file().reportWrite(at, f.withoutKnownZeros(at, data))
	}
	i.write(at, data)
	if end > i.size {
		f.kernel.resize(i, end)
	}
	i.allocate(end)
}

// withoutKnownZeros drops the last sectors of a write if they put zeros over zeros, as most pages of a database do.
// After a sync that has failed or may fail, the disk needs them all the same.
func (f *openFile) withoutKnownZeros(at int, data []byte) []byte {
	if d := &f.kernel.node.disk; d.faults.hasFailedPages || f.inode.syncs > 0 || at+len(data) > f.inode.size {
		return data
	}
	var zeros, old [sectorBytes]byte
	for len(data) > len(zeros) && bytes.HasSuffix(data, zeros[:]) {
		if f.inode.read(at+len(data)-len(old), old[:]); old != zeros {
			break
		}
		data = data[:len(data)-len(zeros)]
	}
	return data
}

func (f *openFile) seek(c systemCall) (int, errno) {
	// A file system may treat a whole file as data.
	switch at, whence := c.int(1), c.int(2); {
	case whence < 0 || whence > seekHole:
		return 0, syscall.EINVAL
	case whence >= seekData && (at < 0 || at >= f.inode.size):
		return 0, syscall.ENXIO
	case whence == seekHole:
		f.position = f.inode.size
		return f.position, 0
	}
	position := f.origin(c.int(2)) + c.int(1)
	if position < 0 {
		return 0, syscall.EINVAL
	}
	f.position = position
	return position, 0
}

func (f *openFile) origin(whence int) int {
	switch whence {
	case io.SeekCurrent:
		return f.position
	case io.SeekEnd:
		return f.inode.size
	}
	return 0
}

func (f *openFile) sync(scope syncScope) errno { return f.kernel.sync(f.inode, scope) }

func (k *kernel) sync(i *inode, scope syncScope) errno {
	i.syncs++
	defer func() { i.syncs-- }()
	if !i.isRemoved() && !i.isInDev && (File{k.node, i.path()}).sync(scope) != nil {
		return syscall.EIO
	}
	return 0
}

func (k *kernel) syncAll() (err errno) {
	for left := []*inode{k.node.disk.root}; len(left) > 0; left = left[1:] {
		for _, name := range slices.Sorted(maps.Keys(left[0].children)) {
			left = append(left, left[0].children[name])
		}
		err = cmp.Or(k.sync(left[0], withMetadata), err)
	}
	return err
}

func (f *openFile) truncate(size int) errno {
	if size < 0 || !f.canWrite() {
		return syscall.EINVAL
	}
	if size > reservedBytesMax {
		return syscall.EFBIG
	}
	f.kernel.schedulingPoint()
	f.kernel.resize(f.inode, size)
	return 0
}

func (f *openFile) allocate(c systemCall) errno {
	f.kernel.schedulingPoint()
	i, mode, at, size := f.inode, c.int(1), c.int(2), c.int(3)
	switch {
	case at < 0 || size <= 0:
		return syscall.EINVAL
	case mode&^keepSize != 0:
		return syscall.EOPNOTSUPP
	case !f.canWrite():
		return syscall.EBADF
	case size > reservedBytesMax-at:
		return syscall.EFBIG
	case at+size > i.allocated && !i.isRemoved() && f.file().lacksSpace():
		return syscall.ENOSPC
	case mode != keepSize:
		f.kernel.resize(i, max(i.size, at+size))
	}
	i.allocate(at + size)
	return 0
}

func (k *kernel) resize(i *inode, size int) {
	if i.isRemoved() {
		i.resize(size)
	} else if size != i.size {
		File{k.node, i.path()}.Truncate(size)
	}
}

// list gives the names in the order of a hash, as ext4 does. Each record is padded to a multiple of 8 bytes.
//
//	| inode: 8 bytes | next position: 8 bytes | size: 2 bytes | type: 1 byte | name | 0 |
func (f *openFile) list(into []byte) (filled int, err errno) {
	const nameAt = 19
	switch {
	case !f.inode.isDirectory():
		return 0, syscall.ENOTDIR
	case f.inode.isRemoved():
		return 0, syscall.ENOENT
	case f.position == 0:
		f.names = append(slices.SortedFunc(maps.Keys(f.inode.children), compareHashes), ".", "..")
	}
	for ; f.position < len(f.names); f.position++ {
		name := f.names[f.position]
		child, size := entry{f.inode, name}.inode(), (nameAt+len(name)+8)&^7
		if size > len(into) {
			return 0, syscall.EINVAL
		} else if filled+size > len(into) {
			break
		} else if child == nil {
			continue
		}
		record := into[filled : filled+size]
		clear(record)
		binary.LittleEndian.PutUint64(record, child.number)
		binary.LittleEndian.PutUint64(record[8:], uint64(f.position+1))
		binary.LittleEndian.PutUint16(record[16:], uint16(size))
		record[18] = byte(child.kind() >> 12)
		copy(record[nameAt:], name)
		filled += size
	}
	return filled, 0
}

func compareHashes(a, b string) int {
	return cmp.Or(cmp.Compare(crc32.ChecksumIEEE([]byte(a)), crc32.ChecksumIEEE([]byte(b))), cmp.Compare(a, b))
}
