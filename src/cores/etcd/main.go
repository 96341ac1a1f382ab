// Command etcd runs nodes of etcd's Raft core (go.etcd.io/raft) for kraftbed's simulator: each line of standard input is an array of
// messages, each line of standard output the array of their answers. kraftbed's src/foreign/PROTOCOL.md describes the protocol.
//
// main.go, input.go and output.go are the conversation, and know no Raft library. To test another core, replace the three
// functions that they call: hello in hello.go, and newNode and step in node.go. All other files serve those three.
package main

import (
	"bufio"
	"fmt"
	"io"
	"log"
	"math"
	"os"
	"runtime/debug"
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
	Settings  settings
	Files     map[string][]byte
	Source    int `json:"src"`
	Bytes     []byte
	ID        uint64 `json:"msg_id"`
	Value     []byte
	Offset    uint64
	Limit     int
}

// settings has a float64 for each number, and true for each switch that is on.
type settings map[string]any

func (s settings) number(name string, otherwise uint64) uint64 {
	if number, isThere := s[name].(float64); isThere {
		return uint64(number)
	}
	return otherwise
}

func (s settings) isOn(name string) bool { return s[name] == true }

// never is the time of the next tick for a node without a timer.
const never = math.MaxInt64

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
		out.raw(hello())
	case "start":
		step(m, nodes, out)
	case "message", "tick", "synced", "append", "read", "resign", "shutdown", "change_voters":
		if nodes[at] == nil {
			out.tell("error").number("code", 10).json("text", fmt.Sprintf("a %s for node %d, which has not started", m.Type, m.Node)).end()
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
		out.tell("error").number("code", 10).json("text", "this core knows no message of type "+m.Type).end()
	}
}

func step(m *message, nodes map[place]*node, out *output) {
	at := place{m.World, m.Node}
	out.beginStep()
	defer func() {
		if fault := recover(); fault != nil {
			log.Printf("node %d panics: %v\n%s", m.Node, fault, debug.Stack())
			delete(nodes, at)
			out.tell("crashed").json("text", fmt.Sprint(fault)).end()
			out.endStep(never)
		}
	}()
	if m.Type == "start" {
		nodes[at] = newNode(m, out)
	}
	out.endStep(nodes[at].step(m))
}
