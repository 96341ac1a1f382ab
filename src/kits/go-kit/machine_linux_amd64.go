// What a node learns about its machine and its process. It is the same on every real machine.

package kit

import (
	"math/rand/v2"
	"net/netip"
	"path"
	"strconv"
	"strings"
	"syscall"
	"time"
)

const (
	hostPrefix     = "node"
	processID      = 1000
	userID         = 1000
	descriptorsMax = 1 << 16
	memoryBytes    = 8 << 30
	diskBlocks     = 1 << 40 / blockBytes
)

func (k *kernel) onMachine(c systemCall) (int, errno) {
	switch c.number {
	case syscall.SYS_GETPID, syscall.SYS_GETTID:
		return processID + k.node.ID, 0
	case syscall.SYS_GETPPID:
		return 1, 0
	case syscall.SYS_GETUID, syscall.SYS_GETEUID, syscall.SYS_GETGID, syscall.SYS_GETEGID:
		return userID, 0
	case syscall.SYS_UMASK:
		before := k.umask
		k.umask = uint32(c.int(0))
		return int(before), 0
	case syscall.SYS_GETCWD:
		if k.directory.isRemoved() {
			return 0, syscall.ENOENT
		}
		return copy(c.bytes(0), path.Join("/", k.directory.path())+"\x00"), 0
	case syscall.SYS_UNAME:
		*pointer[syscall.Utsname](c, 0) = syscall.Utsname{
			Sysname: utsText("Linux"), Release: utsText("6.1.0"), Machine: utsText("x86_64"),
			Nodename: utsText(hostPrefix + strconv.Itoa(k.node.ID)),
		}
	case syscall.SYS_SYSINFO:
		*pointer[syscall.Sysinfo_t](c, 0) = syscall.Sysinfo_t{Totalram: memoryBytes, Freeram: memoryBytes, Unit: 1}
	case syscall.SYS_GETRUSAGE:
		*pointer[syscall.Rusage](c, 1) = syscall.Rusage{}
	case syscall.SYS_GETRLIMIT:
		*pointer[syscall.Rlimit](c, 1) = limitOf(c.int(0))
	case syscall.SYS_PRLIMIT64:
		if old := pointer[syscall.Rlimit](c, 3); old != nil {
			*old = limitOf(c.int(1))
		}
	case syscall.SYS_GETTIMEOFDAY:
		*pointer[syscall.Timeval](c, 0) = syscall.NsecToTimeval(time.Now().UnixNano())
	case syscall.SYS_CLOCK_GETTIME:
		*pointer[syscall.Timespec](c, 1) = syscall.NsecToTimespec(time.Now().UnixNano())
	case sysGetrandom:
		into := c.bytes(0)
		for i := range into {
			into[i] = byte(rand.Uint32())
		}
		return len(into), 0
	default:
		return 0, k.refuse(c, "")
	}
	return 0, 0
}

// Resolve returns the IP address of a host, or "" for an unknown name.
func (k *kernel) Resolve(host string) string {
	if _, err := netip.ParseAddr(host); err == nil {
		return host
	}
	if host == "localhost" {
		return loopback.String()
	}
	number, isNode := strings.CutPrefix(host, hostPrefix)
	if id, err := strconv.ParseUint(number, 10, 8); isNode && err == nil {
		return Addr(id).Host()
	}
	return ""
}

func (k *kernel) fileSystem() syscall.Statfs_t {
	const ext4 = 0xef53
	var free uint64
	if k.node.disk.faults.fullOneIn == 0 {
		free = diskBlocks
	}
	return syscall.Statfs_t{
		Type: ext4, Bsize: blockBytes, Frsize: blockBytes, Namelen: nameBytesMax,
		Blocks: diskBlocks, Bfree: free, Bavail: free, Files: diskBlocks, Ffree: free,
	}
}

func limitOf(resource int) syscall.Rlimit {
	if resource == syscall.RLIMIT_NOFILE {
		return syscall.Rlimit{Cur: descriptorsMax, Max: descriptorsMax}
	}
	return syscall.Rlimit{Cur: ^uint64(0), Max: ^uint64(0)}
}

func utsText(text string) (letters [65]int8) {
	for i := range len(text) {
		letters[i] = int8(text[i])
	}
	return letters
}
