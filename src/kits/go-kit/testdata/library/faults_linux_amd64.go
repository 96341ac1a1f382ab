// The parts for the feature Linux. Those in this file meet faults, and run only under the kit.

package main

import (
	"io"
	"maps"
	"net"
	"os"
	"syscall"
)

func init() {
	maps.Copy(parts, map[string]func(network){
		"files": fileCalls, "sockets": socketCalls, "limits": socketLimits,
		"store": store, "map": writeToMapping, "serve": serve, "call": call, "sync_root": syncRoot,
		"greet":   func(network) { must(must(net.Dial("tcp", "node1:80")).Write([]byte("hello"))) },
		"list":    func(network) { showFiles("/") },
		"symlink": func(network) { check(os.Symlink("a", "b")) },
	})
}

func store(network) {
	file := must(os.OpenFile("log", os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o600))
	result("write", outcome(file.Write(make([]byte, 3000))))
	result("sync", file.Sync())
}

func syncRoot(network) { result("sync", must(os.Open("/")).Sync()) }

func writeToMapping(network) {
	file := must(os.Create("mapped"))
	check(file.Truncate(64 << 20))
	must(syscall.Mmap(int(file.Fd()), 0, 10<<30, syscall.PROT_READ, syscall.MAP_SHARED))[0] = 1
}

// serve listens on the node's own simulated host.
func serve(network) {
	conn := must(must(net.Listen("tcp", must(os.Hostname())+":80")).Accept())
	size, err := io.Copy(io.Discard, conn)
	result("served", size, err)
}

func call(network) {
	conn := must(net.Dial("tcp", "node1:80"))
	for range 6 {
		must(conn.Write(make([]byte, 100_000)))
	}
}
