// Assertions that must always hold, and events that must sometimes happen. Nodes and clients can state both.

package kit

import (
	"fmt"
	"maps"
	"slices"
)

// An Assertion must hold whenever it is checked.
type Assertion struct{ name string }

// An Event must happen in some runs. Otherwise they have not tested what it stands for.
type Event struct{ name string }

// Always returns the assertion with this name, such as "no money is lost". Keep it in a package variable, so that a
// sweep can name it if no run checks it.
func Always(name string) Assertion {
	declare(declaredAssertions, name)
	return Assertion{name}
}

// Sometimes returns the event with this name, such as "a snapshot is installed". Keep it in a package variable, so that
// a sweep can name it if it never happens.
func Sometimes(name string) Event {
	declare(declaredEvents, name)
	return Event{name}
}

// Assert returns the condition. If that is false, the run fails with the name and the formatted details, and its story
// has each [*Call] among the arguments. In a Raft that is no whole server, the node crashes instead.
func (a Assertion) Assert(condition bool, format string, arguments ...any) bool {
	n := runningNode()
	switch {
	case n == nil:
	case condition:
		n.assertions.count("held", a.name)
	case !n.process.isWholeServer:
		n.Crash(fmt.Sprintf("the assertion %q is broken: %s", a.name, fmt.Sprintf(format, arguments...)))
	case !slices.Contains(n.assertions.broken, a.name):
		n.assertions.broken = append(n.assertions.broken, a.name)
		details, calls := fmt.Sprintf(format, arguments...), []uint64{}
		for _, argument := range arguments {
			if call, is := argument.(*Call); is && call != nil {
				calls = append(calls, call.number)
			}
		}
		n.out.Begin("broken").Text("name", a.name).Text("details", details).JSON("operations", calls).End()
	}
	return condition
}

// HappensIf counts the event if the condition is true.
func (e Event) HappensIf(condition bool) {
	if n := runningNode(); n != nil && condition {
		n.assertions.count("happened", e.name)
	}
}

var declaredAssertions, declaredEvents = map[string]bool{}, map[string]bool{}

// declare ignores the names that come after the answer to hello.
func declare(names map[string]bool, name string) {
	if ownProcess == nil {
		names[name] = true
	}
}

func assertionsDeclaration() map[string][]string {
	sorted := func(names map[string]bool) []string { return append([]string{}, slices.Sorted(maps.Keys(names))...) }
	return map[string][]string{"always": sorted(declaredAssertions), "sometimes": sorted(declaredEvents)}
}

// runningNode is nil outside of nodes, and in code that must not change a run.
func runningNode() *Node {
	if ownProcess == nil {
		return nil
	}
	if n := ownProcess.stepping.Load(); n != nil && !n.scheduler.IsPeeking() {
		return n
	}
	return nil
}

type assertions struct {
	counts []assertionCount // Those that the simulator has not got.
	broken []string         // Each is reported once.
}

type assertionCount struct {
	output, name string
	count        uint64
}

func (a *assertions) count(output, name string) {
	for i := range a.counts {
		if c := &a.counts[i]; c.name == name && c.output == output {
			c.count++
			return
		}
	}
	a.counts = append(a.counts, assertionCount{output, name, 1})
}

func (n *Node) reportAssertions() {
	for _, c := range n.assertions.counts {
		if n.process.isWholeServer {
			n.out.Begin(c.output).Text("name", c.name).Number("count", c.count).End()
		}
	}
	n.assertions.counts = n.assertions.counts[:0]
}
