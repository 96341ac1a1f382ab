// The system calls that take a path. Each checks its errors in Linux's order. Permissions are not enforced.

package kit

import (
	"cmp"
	"strings"
	"syscall"
	"time"
	"unicode/utf8"
)

// A pathAt is a path, and the descriptor of the directory at which it begins if it is relative.
type pathAt struct {
	fd   int
	text string
}

const (
	atWorkingDirectory = -100
	atRemoveDirectory  = 0x200
	atEmptyPath        = 0x1000
	renameNoReplace    = 1
	openPath           = 0x200000
	openTemporary      = 0x400000
	omittedTime        = 1<<30 - 2
	presentTime        = 1<<30 - 1
	permissionBits     = 0o7777
)

func (c systemCall) pathAt(index int) pathAt { return pathAt{c.fd(index), c.text(index + 1)} }

func (p pathAt) wantsDirectory() bool { return strings.HasSuffix(p.text, "/") }

func (k *kernel) entryAt(p pathAt) (entry, errno) {
	switch from, isOpen := k.find(p.fd).(*openFile); {
	case p.text == "":
		return entry{}, syscall.ENOENT
	case !utf8.ValidString(p.text):
		// The protocol has no such names.
		return entry{}, syscall.EILSEQ
	case p.text[0] == '/':
		return k.walkFromRoot(p.text)
	case p.fd == atWorkingDirectory:
		return k.directory.walk(p.text)
	case isOpen:
		return from.inode.walk(p.text)
	}
	return entry{}, syscall.EBADF
}

func (k *kernel) inodeAt(p pathAt) (*inode, errno) {
	switch e, err := k.entryAt(p); {
	case err != 0:
		return nil, err
	case e.inode() == nil:
		return nil, syscall.ENOENT
	case p.wantsDirectory() && !e.inode().isDirectory():
		return nil, syscall.ENOTDIR
	default:
		return e.inode(), 0
	}
}

// freeEntryAt returns the place for a new name.
func (k *kernel) freeEntryAt(p pathAt) (entry, errno) {
	e, err := k.entryAt(p)
	switch {
	case err != 0:
	case e.inode() != nil:
		err = syscall.EEXIST
	case e.directory.isRemoved():
		err = syscall.ENOENT
	case e.directory.isInDev:
		err = syscall.EACCES
	case k.fileAt(e).lacksSpace():
		err = syscall.ENOSPC
	}
	return e, err
}

func (k *kernel) fileAt(e entry) File { return File{k.node, e.path()} }

func (k *kernel) open(p pathAt, flags int, permissions uint32) (int, errno) {
	if flags&(syscall.O_CREAT|syscall.O_TRUNC) != 0 {
		k.schedulingPoint()
	}
	if flags&syscall.O_CREAT != 0 {
		if err := k.create(p, permissions); err != 0 && (err != syscall.EEXIST || flags&syscall.O_EXCL != 0) {
			return 0, err
		}
	}
	i, err := k.inodeAt(p)
	switch {
	case err != 0:
		return 0, err
	case flags&openTemporary != 0:
		return 0, syscall.EOPNOTSUPP
	case i.isDirectory() && flags&(syscall.O_ACCMODE|syscall.O_CREAT|syscall.O_TRUNC) != 0:
		return 0, syscall.EISDIR
	case !i.isDirectory() && flags&syscall.O_DIRECTORY != 0:
		return 0, syscall.ENOTDIR
	case flags&(openPath|syscall.O_ASYNC) != 0:
		k.giveUp("open with O_PATH or O_ASYNC is not simulated, in " + callers(16))
	case i.isInDev && !i.isDirectory():
		return k.install(&device{k, i, flags}), 0
	case flags&syscall.O_TRUNC != 0:
		k.resize(i, 0)
	}
	return k.install(&openFile{kernel: k, inode: i, flags: flags}), 0
}

func (k *kernel) create(p pathAt, permissions uint32) errno {
	if _, err := k.entryAt(p); p.wantsDirectory() {
		return cmp.Or(err, syscall.EISDIR)
	}
	e, err := k.freeEntryAt(p)
	if err == 0 {
		k.fileAt(e).Write(0, nil)
		e.inode().permissions = permissions & permissionBits &^ k.umask
	}
	return err
}

func (k *kernel) onName(c systemCall) errno {
	k.schedulingPoint()
	switch p := c.pathAt(0); {
	case c.number == syscall.SYS_MKDIRAT:
		return k.makeDirectory(p, uint32(c.int(2)))
	case c.number == syscall.SYS_RENAMEAT:
		return k.rename(p, c.pathAt(2), 0)
	case c.number == sysRenameat2:
		return k.rename(p, c.pathAt(2), c.fd(4))
	case c.number == syscall.SYS_LINKAT:
		return k.link(p, c.pathAt(2))
	default:
		return k.remove(p, c.int(2))
	}
}

func (k *kernel) makeDirectory(p pathAt, permissions uint32) errno {
	e, err := k.freeEntryAt(p)
	if err == 0 {
		k.fileAt(e).report("make_directory").End()
		e.link(k.node.newDirectory())
		e.inode().permissions = permissions & permissionBits &^ k.umask
	}
	return err
}

func (k *kernel) link(from, to pathAt) errno {
	i, err := k.inodeAt(from)
	if err != 0 {
		return err
	}
	switch e, err := k.freeEntryAt(to); {
	case err != 0:
		return err
	case to.wantsDirectory():
		return syscall.ENOENT
	case i.isDirectory():
		return syscall.EPERM
	case i.isInDev:
		return syscall.EXDEV
	default:
		File{k.node, i.path()}.report("link").Text("to", e.path()).End()
		e.link(i)
		return 0
	}
}

func (k *kernel) remove(p pathAt, flags int) errno {
	e, _ := k.entryAt(p)
	switch i, err := k.inodeAt(p); {
	case err != 0:
		return err
	case i.isInDev:
		return syscall.EACCES
	case i.isDirectory() && flags&atRemoveDirectory == 0:
		return syscall.EISDIR
	case !i.isDirectory() && flags&atRemoveDirectory != 0:
		return syscall.ENOTDIR
	case e.name == ".":
		return syscall.EINVAL
	case e.name == ".." || len(i.children) > 0:
		return syscall.ENOTEMPTY
	}
	k.fileAt(e).Remove()
	return 0
}

func (k *kernel) rename(fromPath, toPath pathAt, flags int) errno {
	if flags&^renameNoReplace != 0 {
		// A file system need not have the other flags.
		return syscall.EINVAL
	}
	from, fromErr := k.entryAt(fromPath)
	to, toErr := k.entryAt(toPath)
	if err := cmp.Or(fromErr, toErr); err != 0 {
		return err
	}
	switch moved, replaced := from.inode(), to.inode(); {
	case from.isDots() || to.isDots():
		return syscall.EBUSY
	case moved == nil || to.directory.isRemoved():
		return syscall.ENOENT
	case moved.isInDev || to.directory.isInDev || replaced != nil && replaced.isInDev:
		return syscall.EXDEV
	case replaced != nil && flags == renameNoReplace:
		return syscall.EEXIST
	case !moved.isDirectory() && (fromPath.wantsDirectory() || toPath.wantsDirectory()):
		return syscall.ENOTDIR
	case moved.contains(to.directory):
		return syscall.EINVAL
	case replaced == nil || replaced == moved:
	case replaced.contains(from.directory):
		return syscall.ENOTEMPTY
	case moved.isDirectory() && !replaced.isDirectory():
		return syscall.ENOTDIR
	case !moved.isDirectory() && replaced.isDirectory():
		return syscall.EISDIR
	case len(replaced.children) > 0:
		return syscall.ENOTEMPTY
	}
	k.fileAt(from).Rename(to.path())
	return 0
}

// onInode answers a call about an existing file or directory. Access is always granted.
func (k *kernel) onInode(p pathAt, c systemCall) errno {
	i, err := k.inodeAt(p)
	// These two calls can name an open file by its descriptor alone.
	isOfOpenFile := c.number == syscall.SYS_NEWFSTATAT && c.int(3)&atEmptyPath != 0 && p.text == "" ||
		c.number == syscall.SYS_UTIMENSAT && c.arguments[1] == 0
	if file, isOpen := k.find(p.fd).(*openFile); isOpen && isOfOpenFile {
		i, err = file.inode, 0
	}
	if err != 0 {
		return err
	}
	switch c.number {
	case syscall.SYS_FCHOWNAT:
		return changeOwner(c.fd(2), c.fd(3))
	case syscall.SYS_NEWFSTATAT:
		*pointer[syscall.Stat_t](c, 2) = i.status()
	case syscall.SYS_STAT, syscall.SYS_LSTAT:
		*pointer[syscall.Stat_t](c, 1) = i.status()
	case syscall.SYS_STATFS:
		*pointer[syscall.Statfs_t](c, 1) = k.fileSystem()
	case syscall.SYS_FCHMODAT, sysFchmodat2:
		i.permissions = uint32(c.int(2)) & permissionBits
	case syscall.SYS_UTIMENSAT:
		if times := pointer[[2]syscall.Timespec](c, 2); times == nil || times[1].Nsec == presentTime {
			i.modified = time.Now()
		} else if times[1].Nsec != omittedTime {
			i.modified = time.Unix(times[1].Unix())
		}
	case syscall.SYS_READLINKAT:
		return syscall.EINVAL
	case syscall.SYS_CHDIR:
		return k.changeDirectory(i)
	case syscall.SYS_TRUNCATE:
		if i.isDirectory() {
			return syscall.EISDIR
		} else if i.isInDev {
			return syscall.EINVAL
		}
		return (&openFile{kernel: k, inode: i, flags: syscall.O_WRONLY}).truncate(c.int(1))
	}
	return 0
}

func (k *kernel) changeDirectory(to *inode) errno {
	if !to.isDirectory() {
		return syscall.ENOTDIR
	}
	k.directory = to
	return 0
}

// changeOwner takes -1 for an id that stays. A node does not run as root.
func changeOwner(user, group int) errno {
	if user != -1 && user != userID || group != -1 && group != userID {
		return syscall.EPERM
	}
	return 0
}

func (i *inode) kind() uint32 {
	switch {
	case i.isDirectory():
		return syscall.S_IFDIR
	case i.isInDev:
		return syscall.S_IFCHR
	}
	return syscall.S_IFREG
}

func (i *inode) status() syscall.Stat_t {
	modified := syscall.NsecToTimespec(i.modified.UnixNano())
	return syscall.Stat_t{
		Dev: 1, Ino: i.number, Nlink: uint64(len(i.links)), Mode: i.kind() | i.permissions, Uid: userID, Gid: userID,
		Size: int64(i.size), Blksize: blockBytes, Blocks: int64(i.allocated / sectorBytes),
		Atim: modified, Mtim: modified, Ctim: modified,
	}
}
