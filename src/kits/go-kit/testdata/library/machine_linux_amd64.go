// The parts of a machine that ordinary servers use: devices, signals, names, flags, and a clock that moves.

package main

import (
	"bytes"
	"context"
	"errors"
	"io"
	"maps"
	"net"
	"net/http"
	"os"
	"os/signal"
	"syscall"
	"time"
	"unsafe"
)

func init() {
	maps.Copy(parts, map[string]func(network){
		"machine": machine, "flags": flags, "vectors": vectors,
		// These run only under the kit.
		"names": names, "default_client": defaultClient, "zeros": zeros,
		"scratch": func(network) { must(os.MkdirTemp("/tmp", "restore")) },
		"date":    func(network) { result("date", time.Now()) },
		"ones": func(network) {
			file := must(os.Create("ones"))
			for range 3 {
				must(file.Write(bytes.Repeat([]byte{1}, 1<<20)))
			}
		},
	})
}

func machine(network) {
	for _, name := range []string{"/dev/null", "/dev/zero", "/dev/full", "/dev/urandom"} {
		file, into := must(os.OpenFile(name, os.O_RDWR, 0)), []byte{1, 1, 1, 1, 1, 1, 1, 1}
		result(name, must(file.Stat()).Mode(), outcome(file.Read(into)), bytes.Count(into, []byte{0}) == len(into))
		if name != "/dev/urandom" {
			result(name, outcome(file.Write(into)), file.Sync())
		}
		check(file.Close())
	}
	result("tmp", must(os.Stat("/tmp")).IsDir(), os.Remove(must(os.MkdirTemp("/tmp", "library"))))

	signals := make(chan os.Signal, 1)
	signal.Notify(signals, syscall.SIGUSR1)
	signal.Stop(signals)
	signal.Ignore(syscall.SIGUSR2)
	signal.Reset(syscall.SIGUSR1, syscall.SIGUSR2)

	began := time.Now()
	for time.Since(began) < 3*moment {
	}
	result("the clock moves", true)
}

func flags(network) {
	const reusePort = 15
	shared := net.ListenConfig{Control: func(_, _ string, raw syscall.RawConn) error {
		return raw.Control(func(fd uintptr) { check(syscall.SetsockoptInt(int(fd), syscall.SOL_SOCKET, reusePort, 1)) })
	}}
	first := must(shared.Listen(context.Background(), "tcp", "127.0.0.1:0"))
	second := must(shared.Listen(context.Background(), "tcp", first.Addr().String()))
	_, err := net.Listen("tcp", first.Addr().String())
	result("shared port", errors.Is(err, syscall.EADDRINUSE), first.Close())
	client, server := must(net.Dial("tcp", second.Addr().String())), must(second.Accept())

	must(client.Write([]byte("ab")))
	into := make([]byte, 2)
	check(must(server.(*net.TCPConn).SyscallConn()).Read(func(fd uintptr) bool {
		_, _, err := syscall.Recvfrom(int(fd), into, syscall.MSG_PEEK|syscall.MSG_DONTWAIT)
		return err == nil
	}))
	check(must(client.(*net.TCPConn).SyscallConn()).Control(func(fd uintptr) {
		for _, option := range []int{syscall.SO_RCVTIMEO, syscall.SO_SNDTIMEO, syscall.SO_LINGER} {
			result("option", must(syscall.GetsockoptInt(int(fd), syscall.SOL_SOCKET, option)))
		}
	}))
	result("peeked", string(into), outcome(server.Read(into)), string(into))

	memory := must(syscall.Mmap(-1, 0, 4096, syscall.PROT_READ|syscall.PROT_WRITE, syscall.MAP_PRIVATE|syscall.MAP_ANON))
	memory[0] = 1
	check(syscall.Madvise(memory, syscall.MADV_DONTNEED))
	result("dropped page", memory[0])
	check(syscall.Munmap(memory))
}

func vectors(network) {
	file, head, tail := must(os.Create("vectors")), []byte("ab"), []byte("cde")
	parts := []syscall.Iovec{{Base: &head[0], Len: 2}, {Base: &tail[0], Len: 3}}
	for at, number := range []uintptr{syscall.SYS_PWRITEV, syscall.SYS_PREADV, syscall.SYS_READV} {
		size, _, err := syscall.Syscall6(number, file.Fd(), uintptr(unsafe.Pointer(&parts[0])), 2, uintptr(at), 0, 0)
		result("vector", size, err, string(head), string(tail))
	}
	for whence := 3; whence <= 5; whence++ {
		_, behindEnd := syscall.Seek(int(file.Fd()), 9, whence)
		position, err := syscall.Seek(int(file.Fd()), 1, whence)
		result("seek", max(position, 0)*int64(5-whence), err, behindEnd)
	}
}

func names(network) {
	result("addresses", must(net.InterfaceAddrs()))
	own := must(net.InterfaceByName("eth0"))
	result("interface", own.Index, must(own.Addrs()))
	result("host", must(net.LookupHost("Node0.")), must(net.LookupAddr("192.0.2.0")), must(net.LookupCNAME("node0")))
	_, _, ofService := net.LookupSRV("raft", "tcp", "node0")
	result("unknown", []bool{
		isNotFound(0, ofService), isNotFound(net.LookupTXT("localhost")), isNotFound(net.LookupMX("node0")),
		isNotFound(net.LookupNS("node0")), isNotFound(net.LookupAddr("198.51.100.1")), isNotFound(net.LookupCNAME("db")),
	})
}

func isNotFound(_ any, err error) bool {
	var ofLookup *net.DNSError
	return errors.As(err, &ofLookup) && ofLookup.IsNotFound
}

var packageClient = &http.Client{Transport: &http.Transport{}}

// defaultClient leaves idle connections to an address that the next node also calls.
func defaultClient(network) {
	go http.Serve(must(net.Listen("tcp", "localhost:80")), http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	must(io.ReadAll(must(packageClient.Get("http://localhost/")).Body))
	result("get", must(http.Get("http://localhost/")).Status)
}

func zeros(network) {
	file, block := must(os.Create("segment")), make([]byte, 1<<20)
	for range 256 {
		must(file.Write(block))
	}
	must(file.WriteAt([]byte{7}, 1))
	check(file.Truncate(must(file.Seek(0, io.SeekCurrent)) + 1))
	must(file.ReadAt(block[:2], 0))
	result("zeros", must(file.Stat()).Size(), block[:2])
}
