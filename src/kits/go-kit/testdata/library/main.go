// Command library uses common parts of the standard library, at sizes past their inner thresholds. Under the kit, the
// value of an append names a part. With arguments, the program runs those parts as plain Go.
package main

import (
	"fmt"
	"hash/crc32"
	"net"
	"os"
	"time"

	"kraftbed/kit"
)

var parts = map[string]func(network){
	"maps": largeMaps, "addresses": addressKeys, "ranges": ranges, "collector": collector,
	"timers": timers, "contexts": contexts, "goroutines": goroutines, "random": random, "encodings": encodings,
	"connections": connections, "rpc": remoteCalls, "http": webRequests,
}

type network struct {
	listen func() net.Listener
	dial   func(address string) (net.Conn, error)
}

var loopback = network{
	func() net.Listener { return must(net.Listen("tcp", "127.0.0.1:0")) },
	func(address string) (net.Conn, error) { return net.DialTimeout("tcp", address, 0) },
}

var hasLinux = os.Getenv("WITH_LINUX") != ""

func main() {
	for _, name := range os.Args[1:] {
		parts[name](loopback)
	}
	if len(os.Args) == 1 {
		core := kit.Core{Name: "library", Version: "1"}
		if hasLinux {
			core.Features = []kit.Feature{kit.Linux}
		}
		kit.UseTCPAddresses()
		kit.Main(core, func(n *kit.Node) server { return server{n} })
	}
}

type server struct{ node *kit.Node }

func (server) View() kit.View { return kit.View{Role: kit.Follower, Leader: kit.None, Vote: kit.None} }

func (s server) Append(name []byte) (uint64, error) {
	if string(name) == "unsynced" {
		file := s.node.File("log")
		result("unsynced", file.HasUnsyncedName(), file.InheritsUnsynced(512), file.InheritsUnsynced(513))
		return 1, nil
	}
	if hasLinux {
		parts[string(name)](loopback)
		return 1, nil
	}
	parts[string(name)](network{
		func() net.Listener { return s.node.Listen() },
		func(address string) (net.Conn, error) { return s.node.Dial(kit.NodeAt(address), 0) },
	})
	return 1, nil
}

// result prints values that Go defines.
func result(name string, values ...any) { fmt.Print("result ", name, ": ", fmt.Sprintln(values...)) }

// choice prints the checksum of values that Go leaves open. The seed must decide them.
func choice(name string, values ...any) {
	fmt.Println("choice", name, crc32.ChecksumIEEE(fmt.Appendln(nil, values...)))
}

func must[Value any](value Value, err error) Value {
	check(err)
	return value
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

const moment = time.Millisecond
