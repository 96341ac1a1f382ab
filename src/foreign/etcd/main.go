// Command etcd runs nodes of etcd's Raft core (go.etcd.io/raft) for kraftbed's simulator: each line of standard input is an array of
// messages, each line of standard output the array of their answers. src/foreign/README.md describes the protocol.
package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"log"
	"os"
	"runtime"
	"runtime/debug"
	"strings"
)

// A message of the simulator. Each type has some of the fields.
type message struct {
	Type      string
	World     int
	Node      int
	Now       int64
	Seed      uint64
	Voters    []int
	Observers []int
	Settings  struct {
		ElectionTimeout int64 `json:"election_timeout_ms"`
	}
	Files  map[string][]byte
	Source int `json:"src"`
	Bytes  []byte
	ID     int64 `json:"msg_id"`
	Value  []byte
	Offset uint64
	Limit  int
}

type place struct{ world, node int }

func main() {
	lines := bufio.NewReaderSize(os.Stdin, 1<<20)
	out := &output{}
	nodes := map[place]*node{}
	var messages []message
	// The nodes of a few worlds are small, and what a step leaves behind is many times as much.
	debug.SetGCPercent(1000)
	var line []byte
	for {
		var err error
		line, err = nextLine(lines, line[:0])
		if err == io.EOF {
			return
		}
		if err == nil {
			messages, err = readLine(line, messages)
		}
		if err != nil {
			log.Fatalf("a line of messages was expected: %v", err)
		}
		out.beginLine()
		for i := range messages {
			answer(&messages[i], nodes, out)
		}
		if _, err := os.Stdout.Write(out.endLine()); err != nil {
			log.Fatal(err)
		}
	}
}

// nextLine appends the next line to this memory.
func nextLine(lines *bufio.Reader, line []byte) ([]byte, error) {
	for {
		part, err := lines.ReadSlice('\n')
		line = append(line, part...)
		if err != bufio.ErrBufferFull {
			return line, err
		}
	}
}

func answer(m *message, nodes map[place]*node, out *output) {
	at := place{m.World, m.Node}
	switch m.Type {
	case "hello":
		out.raw(fmt.Sprintf(hello, version(), runtime.Version(), libraries()))
	case "start":
		step(m, nodes, out)
	case "message", "tick", "append", "read", "resign", "shutdown":
		if nodes[at] == nil {
			out.tell("error").number("code", 10).text("text", fmt.Sprintf("a %s for node %d, which has not started", m.Type, m.Node)).end()
			return
		}
		step(m, nodes, out)
	case "kill":
		delete(nodes, at)
		out.raw("{}")
	case "end":
		for at := range nodes {
			if at.world == m.World {
				delete(nodes, at)
			}
		}
		out.raw("{}")
	default:
		out.tell("error").number("code", 10).text("text", "this core knows no message of type "+m.Type).end()
	}
}

func step(m *message, nodes map[place]*node, out *output) {
	at := place{m.World, m.Node}
	out.beginStep()
	defer func() {
		if fault := recover(); fault != nil {
			log.Printf("node %d panics: %v\n%s", m.Node, fault, debug.Stack())
			delete(nodes, at)
			out.tell("crashed").text("text", fmt.Sprint(fault)).end()
			out.endStep(never)
		}
	}()
	if m.Type == "start" {
		nodes[at] = newNode(m, out)
	}
	out.endStep(nodes[at].step(m))
}

// version is that of the core, as the build knows it.
func version() string {
	if info, isKnown := debug.ReadBuildInfo(); isKnown {
		for _, module := range info.Deps {
			if module.Path == "go.etcd.io/raft/v3" {
				return strings.TrimPrefix(module.Version, "v")
			}
		}
	}
	return "unknown"
}

// libraries is a JSON object with the checksum of each module. A module that is replaced by a folder has none.
func libraries() []byte {
	sums := map[string]string{}
	if info, isKnown := debug.ReadBuildInfo(); isKnown {
		for _, module := range info.Deps {
			if module.Replace != nil {
				module = module.Replace
			}
			sums[module.Path+"@"+module.Version] = module.Sum
		}
	}
	object, _ := json.Marshal(sums) // A map of texts has no value that JSON lacks.
	return object
}

const hello = `{"type":"hello_ok","protocol":1,"name":"etcd","version":"%s","wire":"opaque","files":"opaque","disk":"blocking",` +
	`"runtime":%q,"libraries":%s,` +
	`"operations":["append","read"],"reads":"linearizable","records":"new",` +
	`"view":["role","epoch","leader","vote","high_watermark","log_end","voters"],` +
	`"faults":["cut","cut_one_way","isolate","reset","stall","jitter","drop","duplicate","reorder","pause","drift","kill","power",` +
	`"torn","lost_sectors","lost_entries","slow_sync","failed_sync","kill_in_recovery","shutdown","resign"]}`
