// Command etcd runs nodes of etcd's Raft core (go.etcd.io/raft) for kraftbed's simulator: each line of standard input is an array of
// messages, each line of standard output the array of their answers. `kraftbed help protocol` describes the protocol.
//
// main.go and the package protocol are the conversation, and know no Raft library. To test another core, replace the three
// functions that they call: hello in hello.go, and newNode and step in node.go. All other files serve those three.
package main

import (
	"fmt"
	"log"
	"math"
	"os"
	"runtime/debug"

	"kraftbed/kit/protocol"
)

type (
	message = protocol.Message
	output  = protocol.Output
)

// never is the time of the next tick for a node without a timer.
const never = math.MaxInt64

type place struct{ world, node int }

func main() {
	out := &output{}
	nodes := map[place]*node{}
	// The nodes of a few worlds are small, and what a step leaves behind is many times as much.
	debug.SetGCPercent(1000)
	watched := protocol.Watched(func(m *message) { answer(m, nodes, out) })
	if err := protocol.Serve(os.Stdin, os.Stdout, out, watched); err != nil {
		log.Fatal(err)
	}
}

func answer(m *message, nodes map[place]*node, out *output) {
	at := place{m.World, m.Node}
	switch m.Type {
	case "hello":
		out.Value(hello())
	case "start":
		step(m, nodes, out)
	case "message", "tick", "synced", "reset", "append", "read", "resign", "shutdown", "change_voters", "add_member", "remove_member":
		if nodes[at] == nil {
			out.Refuse(fmt.Sprintf("a %s for node %d, which has not started", m.Type, m.Node))
			return
		}
		step(m, nodes, out)
	case "kill":
		delete(nodes, at)
		out.BeginObject().End()
	case "end":
		for at := range nodes {
			if at.world == m.World {
				delete(nodes, at)
			}
		}
		out.BeginObject().End()
	default:
		out.Refuse("this core knows no message of type " + m.Type)
	}
}

func step(m *message, nodes map[place]*node, out *output) {
	at := place{m.World, m.Node}
	out.BeginStep()
	defer func() {
		if fault := recover(); fault != nil {
			log.Printf("node %d panics: %v\n%s", m.Node, fault, debug.Stack())
			delete(nodes, at)
			out.Begin("crashed").Text("text", fmt.Sprint(fault)).End()
			out.EndArray().End()
		}
	}()
	if m.Type == "start" {
		nodes[at] = newNode(m, out)
	}
	next := nodes[at].step(m)
	out.EndArray()
	if cures := &nodes[at].cures; len(cures.reports) > 0 {
		out.JSON("cured", cures.reports)
		cures.reports = nil
	}
	if next != never {
		out.Number("next", uint64(next))
	}
	out.End()
}
