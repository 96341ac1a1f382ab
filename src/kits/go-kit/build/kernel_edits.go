// The changes to Go's standard library for the feature kit.Linux. They do nothing in a node without a kernel.

package main

const (
	ifKernel = "if k := runtime.SimKernelNow(); k != nil "
	// The constant removes the call from programs for other processors.
	syscallStart = `if runtime.GOARCH == "amd64" && runtime.SimKernelNow() != nil ` +
		"{ r, e := runtime.SimSyscall(trap, a1, a2, a3, "
	syscallEnd = "); return r, 0, Errno(e) }"
	resolve    = ifKernel +
		`{ ip := k.Resolve(host); if ip == "" { return nil, newDNSError(errNoSuchHost, host, "") }; host = ip }`
	noRecords = ifKernel + "{ return nil, simNoSuchHost(name) }"

	pollFile      = "internal/poll/fd_poll_runtime.go"
	lookupFile    = "net/lookup_unix.go"
	interfaceFile = "net/interface_linux.go"
)

var kernelEdits = []edit{
	// System calls. Those of golang.org/x/sys/unix end in the same functions.
	{"syscall/syscall_linux.go", "func Syscall(", extendLine, syscallStart + "0, 0, 0" + syscallEnd},
	{"syscall/syscall_linux.go", "func Syscall6(", extendLine, syscallStart + "a4, a5, a6" + syscallEnd},
	{"syscall/syscall_linux.go", "func RawSyscall6(", extendLine, syscallStart + "a4, a5, a6" + syscallEnd},
	{"syscall/zsyscall_linux_amd64.go", "rawSyscallNoError(", replaceEach, "simSyscallNoError("},
	{"syscall/syscall_linux_amd64.go", ":= gettimeofday(", replaceEach, ":= simTimeOfDay("},
	{"internal/poll/splice_linux.go", "func Splice(", extendLine, ifKernel + "{ return 0, false, nil }"},

	// Waits for a socket, and for the lock of a descriptor.
	{pollFile, "import (", extendLine, `"runtime"`},
	{pollFile, "*pollDesc) init(", extendLine, ifKernel +
		"{ if !k.CanPoll(fd.Sysfd) { return syscall.EPERM }; pd.runtimeCtx = uintptr(fd.Sysfd); return nil }"},
	{pollFile, "*pollDesc) close(", extendLine, ifKernel + "{ pd.runtimeCtx = 0 }"},
	{pollFile, "*pollDesc) evict(", extendLine, ifKernel + "{ k.Evict(int(pd.runtimeCtx)); return }"},
	{pollFile, "res := runtime_pollReset(", replace,
		ifKernel + "{ return convertErr(k.PollState(int(pd.runtimeCtx), mode), isFile) }; res := runtime_pollReset("},
	{pollFile, "res := runtime_pollWait(", replace,
		ifKernel + "{ return convertErr(k.PollWait(int(pd.runtimeCtx), mode), isFile) }; res := runtime_pollWait("},
	{pollFile, "runtime_pollSetDeadline(fd.pd", replace,
		ifKernel + "{ k.SetDeadline(fd.Sysfd, mode, d); return nil }; runtime_pollSetDeadline(fd.pd"},
	{"runtime/sema.go", "func poll_runtime_Semacquire(", extendLine,
		"if SimKernelNow() != nil { semacquire1(addr, false, 0, 0, waitReasonSyncMutexLock); return }"},

	// Names, interfaces and IP versions. Go would share its answers between nodes, or ask the C library.
	{"net/lookup.go", "import (", extendLine, `"runtime"`},
	{"net/lookup.go", "*Resolver) lookupIPAddr(", extendLine, resolve},
	{"net/lookup.go", "*Resolver) LookupHost(", extendLine, resolve},
	{lookupFile, "import (", extendLine, `"runtime"`},
	{lookupFile, ") lookupCNAME(", extendLine, ifKernel + "{ return simCanonicalName(k, name) }"},
	{lookupFile, ") lookupAddr(", extendLine, ifKernel + "{ return simNames(k, addr) }"},
	{lookupFile, ") lookupSRV(", extendLine, ifKernel + `{ return "", nil, simNoSuchHost(name) }`},
	{lookupFile, ") lookupMX(", extendLine, noRecords},
	{lookupFile, ") lookupNS(", extendLine, noRecords},
	{lookupFile, ") lookupTXT(", extendLine, noRecords},
	{interfaceFile, "import (", extendLine, `"runtime"`},
	{interfaceFile, "func interfaceTable(", extendLine, ifKernel + "{ return simInterfaceTable(k, ifindex), nil }"},
	{interfaceFile, "func interfaceAddrTable(", extendLine, ifKernel + "{ return simAddressTable(k, ifi), nil }"},
	{"net/conf.go", "*conf) mustUseGoResolver(", extendLine, ifKernel + "{ return true }"},
	{"net/ipsock.go", "func supportsIPv4(", extendLine, ifKernel + "{ return true }"},
	{"net/ipsock.go", "func supportsIPv6(", extendLine, ifKernel + "{ return false }"},
	{"net/ipsock.go", "func supportsIPv4map(", extendLine, ifKernel + "{ return false }"},

	// A node has one processor. A fault in a mapping ends only the node.
	{"runtime/debug.go", "func NumCPU(", extendLine, "if SimKernelNow() != nil { return 1 }"},
	{"runtime/signal_unix.go", "if gp.paniconfault {", replaceEach, "if gp.paniconfault || SimKernelNow() != nil {"},
}
