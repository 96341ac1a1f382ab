// The directories that every Linux has: /tmp, and /dev with its usual devices. They appear when an absolute path names
// them, so a server that keeps its files in / finds that empty.

package kit

import (
	"math/rand/v2"
	"path"
	"strings"
	"syscall"
)

type device struct {
	kernel *kernel
	inode  *inode
	flags  int
}

func (k *kernel) walkFromRoot(absolute string) (entry, errno) {
	root := k.node.disk.root
	switch first, _, _ := strings.Cut(path.Clean(absolute)[1:], "/"); {
	case root.children[first] != nil:
	case first == "dev":
		return k.rootOfDevices().walk(absolute)
	case first == "tmp":
		directory := k.node.newDirectory()
		directory.permissions, root.syncedChildren[first] = syscall.S_ISVTX|0o777, directory
		k.node.File(first).report("make_directory").Bool("durable", true).End()
		entry{root, first}.link(directory)
	}
	return root.walk(absolute)
}

// rootOfDevices has only the directory dev. The simulator knows nothing of it.
func (k *kernel) rootOfDevices() *inode {
	if k.devices == nil {
		dev := k.node.newDirectory()
		k.devices, dev.permissions, dev.isInDev = k.node.newDirectory(), 0o755, true
		k.devices.number, k.devices.isInDev = rootInode, true
		entry{k.devices, "dev"}.link(dev)
		for _, name := range strings.Fields("full null random stderr stdin stdout urandom zero") {
			i := k.node.newFile()
			i.permissions, i.isInDev = 0o666, true
			entry{dev, name}.link(i)
		}
	}
	return k.devices
}

func (d *device) name() string      { return d.inode.links[0].name }
func (d *device) statusFlags() *int { return &d.flags }
func (d *device) release()          {}

func (d *device) read(into []byte) (int, errno) {
	if d.flags&syscall.O_ACCMODE == syscall.O_WRONLY {
		return 0, syscall.EBADF
	}
	switch d.name() {
	case "full", "zero":
		clear(into)
	case "random", "urandom":
		fillAtRandom(into)
	default:
		return 0, 0
	}
	return len(into), 0
}

func (d *device) write(data []byte) (int, errno) {
	if d.flags&syscall.O_ACCMODE == syscall.O_RDONLY {
		return 0, syscall.EBADF
	}
	switch d.name() {
	case "full":
		return 0, syscall.ENOSPC
	case "stdout", "stderr":
		d.kernel.node.print(string(data))
	}
	return len(data), 0
}

func (d *device) handle(c systemCall) (int, errno) {
	switch c.number {
	case syscall.SYS_PREAD64:
		return d.read(c.bytes(1))
	case syscall.SYS_PWRITE64:
		return d.write(c.bytes(1))
	case syscall.SYS_FSTAT:
		*pointer[syscall.Stat_t](c, 1) = d.inode.status()
	case syscall.SYS_LSEEK:
	case syscall.SYS_FSYNC, syscall.SYS_FDATASYNC, syscall.SYS_FTRUNCATE:
		return 0, syscall.EINVAL
	default:
		return 0, d.kernel.refuse(c, " for a device")
	}
	return 0, 0
}

func fillAtRandom(into []byte) {
	for i := range into {
		into[i] = byte(rand.Uint32())
	}
}
