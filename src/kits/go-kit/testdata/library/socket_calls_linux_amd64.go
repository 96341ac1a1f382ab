// Seeded sequences of system calls on TCP sockets of the loopback interface, and the limits of buffers and ports.

package main

import (
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"runtime"
	"syscall"
	"time"
	"unsafe"
)

func socketCalls(network) {
	if len(os.Args) > 1 {
		stayOnOneProcessor()
	}
	listener := must(syscall.Socket(syscall.AF_INET, syscall.SOCK_STREAM, 0))
	check(syscall.Bind(listener, &syscall.SockaddrInet4{Addr: [4]byte{127, 0, 0, 1}}))
	check(syscall.Listen(listener, 1))
	marker := connectedPair(listener)
	for seed := range dice(300) {
		d, ends := seed, connectedPair(listener)
		check(errors.Join(syscall.SetNonblock(ends[0], true), syscall.SetNonblock(ends[1], true)))
		// With more than ten segments, Linux could wait for an acknowledgement.
		for step := range 10 {
			side := d.below(2)
			result(fmt.Sprint("sockets ", seed, " step ", step, " side ", side), onSocket(&d, &ends[side])...)
			// The segment of the call, and then the answer to it, arrive before these bytes.
			for _, from := range []int{0, 1} {
				must(syscall.Write(marker[from], []byte{0}))
				must(syscall.Read(marker[1-from], []byte{0}))
			}
		}
		result("close", syscall.Close(ends[0]), syscall.Close(ends[1]))
	}
}

// stayOnOneProcessor keeps the segments of all connections in order: Linux has one queue for each processor.
func stayOnOneProcessor() {
	const sysGetCPU = 309
	runtime.LockOSThread()
	var processor uint32
	var mask [1024]byte
	syscall.RawSyscall(sysGetCPU, uintptr(unsafe.Pointer(&processor)), 0, 0)
	mask[processor/8] = 1 << (processor % 8)
	_, _, err := syscall.RawSyscall(syscall.SYS_SCHED_SETAFFINITY, 0, 1024, uintptr(unsafe.Pointer(&mask)))
	if err != 0 {
		panic(err)
	}
}

func connectedPair(listener int) [2]int {
	client := must(syscall.Socket(syscall.AF_INET, syscall.SOCK_STREAM, 0))
	check(syscall.Connect(client, must(syscall.Getsockname(listener))))
	server, _, err := syscall.Accept(listener)
	check(err)
	for _, fd := range []int{client, server} {
		check(syscall.SetsockoptInt(fd, syscall.IPPROTO_TCP, syscall.TCP_NODELAY, 1))
	}
	return [2]int{client, server}
}

func onSocket(d *dice, fd *int) []any {
	data := fmt.Append(nil, d.below(1<<d.below(30)))
	switch d.below(14) {
	case 0, 1:
		defer func() { *fd = -1 }()
		return []any{"close", syscall.Close(*fd)}
	case 2:
		return []any{"shutdown", syscall.Shutdown(*fd, syscall.SHUT_WR)}
	case 3:
		none := syscall.Linger{Onoff: 1}
		return []any{"linger", syscall.SetsockoptLinger(*fd, syscall.SOL_SOCKET, syscall.SO_LINGER, &none)}
	case 4:
		_, err := syscall.Getpeername(*fd)
		return []any{"getpeername", err}
	case 5, 6, 7, 8:
		return []any{"write", outcome(syscall.Write(*fd, data))}
	}
	return []any{"read", outcome(syscall.Read(*fd, data)), string(data)}
}

func socketLimits(n network) {
	listener := n.listen()
	_, err := net.Listen("tcp", listener.Addr().String())
	result("used port", errors.Is(err, syscall.EADDRINUSE))

	client, server := must(n.dial(listener.Addr().String())), must(listener.Accept())
	check(client.SetWriteDeadline(time.Now().Add(20 * moment)))
	size, err := client.Write(make([]byte, 64<<20))
	result("full buffer", kind(err))
	check(client.SetWriteDeadline(time.Time{}))
	go func() {
		must((&net.Buffers{make([]byte, 1<<20), {1}}).WriteTo(client))
		check(client.Close())
	}()
	copied := must(os.Create("copied"))
	result("drained", must(io.Copy(copied, server))-int64(size), copied.Sync(), copied.Close())
}
