// What a node learns about its machine and its process. It is the same on every real machine.

package kit

import (
	"net/netip"
	"path"
	"strconv"
	"strings"
	"syscall"
	"time"
	"unsafe"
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
	case syscall.SYS_GETPID, syscall.SYS_GETTID, syscall.SYS_GETPGID, syscall.SYS_GETPGRP:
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
		*pointer[syscall.Rlimit](c, 1) = k.limitOf(c.int(0))
	case syscall.SYS_PRLIMIT64:
		if old := pointer[syscall.Rlimit](c, 3); old != nil {
			*old = k.limitOf(c.int(1))
		}
		if wanted := pointer[syscall.Rlimit](c, 2); wanted != nil {
			return 0, k.setLimit(c, *wanted)
		}
	case syscall.SYS_GETTIMEOFDAY:
		*pointer[syscall.Timeval](c, 0) = syscall.NsecToTimeval(time.Now().UnixNano())
	case syscall.SYS_CLOCK_GETTIME:
		*pointer[syscall.Timespec](c, 1) = syscall.NsecToTimespec(time.Now().UnixNano())
	case sysGetrandom:
		fillAtRandom(c.bytes(0))
		return c.int(1), 0
	case syscall.SYS_GETGROUPS:
		return 0, 0
	case syscall.SYS_SCHED_GETAFFINITY:
		mask := unsafe.Slice(pointer[byte](c, 2), c.int(1))
		clear(mask)
		return min(len(mask), 8*copy(mask, []byte{1})), 0
	case syscall.SYS_NANOSLEEP:
		time.Sleep(time.Duration(pointer[syscall.Timespec](c, 0).Nano()))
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
	if host = strings.ToLower(strings.TrimSuffix(host, ".")); host == "localhost" {
		return loopback.String()
	}
	number, isNode := strings.CutPrefix(host, hostPrefix)
	if id, err := strconv.ParseUint(number, 10, 8); isNode && err == nil {
		return Addr(id).Host()
	}
	return ""
}

// NameOf is the reverse of Resolve.
func (k *kernel) NameOf(address string) string {
	switch parsed, err := netip.ParseAddr(address); {
	case err != nil || k.nodeOf(parsed.Unmap()) == None || parsed.IsUnspecified():
		return ""
	case parsed.IsLoopback():
		return "localhost"
	default:
		return hostPrefix + strconv.Itoa(k.nodeOf(parsed.Unmap()))
	}
}

// OwnAddress is that of the node's interface eth0.
func (k *kernel) OwnAddress() [4]byte { return Addr(k.node.ID).TCP().AddrPort().Addr().As4() }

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

// setLimit refuses a limit that the node could reach, because none is enforced.
func (k *kernel) setLimit(c systemCall, wanted syscall.Rlimit) errno {
	const fewDescriptors = 1024
	switch resource, before := c.int(1), k.limitOf(c.int(1)); {
	case wanted.Cur > wanted.Max:
		return syscall.EINVAL
	case wanted.Max > before.Max:
		return syscall.EPERM
	case wanted.Cur >= before.Cur, resource == syscall.RLIMIT_CORE:
	case resource != syscall.RLIMIT_NOFILE || wanted.Cur < fewDescriptors:
		return k.refuse(c, " for such a low limit")
	}
	k.limits[c.int(1)] = wanted
	return 0
}

func (k *kernel) limitOf(resource int) syscall.Rlimit {
	if limit, isSet := k.limits[resource]; isSet {
		return limit
	}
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
