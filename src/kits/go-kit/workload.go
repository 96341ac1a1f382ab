// The workload that the author of a whole server writes, and the machines of its clients.

package kit

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"strings"
	"time"
)

// A Workload has operations beyond those of a [Store]. Each of the scenario's first eight clients runs them on a machine
// of its own, and reaches the nodes over TCP, with the network's faults. These machines never crash.
//
// The functions state what must hold with [Always]. An error is no violation; see [ErrRefused].
// Keys such as "k7" belong to the clients of the Store.
type Workload[Client any] struct {
	// Connect makes a machine's client, before its first call. After an error, the next call tries again.
	// The machine's Voters are the first members, and its Observers the nodes that may be added.
	Connect func(machine *Node) (Client, error)
	// SetUp is optional. One client repeats it until it succeeds, before any operation.
	SetUp      func(Client, *Call) error
	Operations []Operation[Client]
	// Check is optional. After the faults, each client in turn repeats it until it succeeds.
	Check func(Client, *Call) error
}

// An Operation is one kind of call. A client runs one at a time, but goroutines that it starts may go on.
type Operation[Client any] struct {
	// Name has small letters, digits and _.
	Name string
	// Weight says how frequent it is among the operations. Each run multiplies it by 1 to 15, or turns the operation
	// off. The default is 1.
	Weight int
	Run    func(Client, *Call) error
}

// UseWorkload adds a workload to a whole server. Call it once, before [MainStore].
func UseWorkload[Client any](w Workload[Client]) {
	untyped := func(run func(Client, *Call) error) clientFunction {
		if run == nil {
			return nil
		}
		return func(client any, call *Call) error {
			typed, _ := client.(Client)
			return run(typed, call)
		}
	}
	if workload != nil || w.Connect == nil {
		exit("UseWorkload expects one call, and a workload with Connect")
	}
	workload = &anyWorkload{setUp: untyped(w.SetUp), check: untyped(w.Check)}
	workload.connect = func(machine *Node) (any, error) { return w.Connect(machine) }
	workload.operations, workload.weights = map[string]clientFunction{}, map[string]int{}
	for _, o := range w.Operations {
		if o.Run == nil || workload.operations[o.Name] != nil {
			exit(fmt.Sprintf("UseWorkload expects one operation with the name %q, and that it has Run", o.Name))
		}
		if o.Name == "" || strings.Trim(o.Name, "abcdefghijklmnopqrstuvwxyz0123456789_") != "" {
			exit(fmt.Sprintf("UseWorkload has found the operation %q, and expects small letters, digits and _", o.Name))
		}
		workload.operations[o.Name], workload.weights[o.Name] = untyped(o.Run), max(1, o.Weight)
	}
}

// A Call is one run of an operation, a set-up or a check. As a context, it ends when that function returns, and at the
// latest after [Node.RequestTimeout]. A set-up and a check have 20 times as long.
type Call struct {
	context.Context
	number     uint64 // In the history.
	name, text string
}

// Describef adds to the text that the history and the page show for this call, such as its arguments and its result.
func (c *Call) Describef(format string, arguments ...any) {
	c.text = strings.TrimSpace(c.text + " " + fmt.Sprintf(format, arguments...))
}

func (c *Call) String() string {
	return fmt.Sprintf("operation %d (%s)", c.number, strings.TrimSpace(c.name+" "+c.text))
}

// Shared returns the one T that all clients of a run have in common. It begins as the zero value.
// One goroutine runs at a time, until it uses a lock, a channel or the network. So the value needs no lock.
func Shared[T any](machine *Node) *T {
	if machine.client == nil {
		panic("kit.Shared is for the clients of a workload, because nodes share no state")
	}
	memory, key := machine.client.shared, reflect.TypeFor[T]()
	if memory[key] == nil {
		memory[key] = new(T)
	}
	return memory[key].(*T)
}

var workload *anyWorkload

// An anyWorkload is a Workload without the type of its client.
type anyWorkload struct {
	connect      func(*Node) (any, error)
	setUp, check clientFunction
	operations   map[string]clientFunction
	weights      map[string]int
}

type clientFunction func(client any, call *Call) error

type sharedMemory map[reflect.Type]any

// A clientMachine is the part of a Node that runs a client.
type clientMachine struct {
	shared      sharedMemory
	client      any
	isConnected bool
}

func (w *anyWorkload) declaration() map[string]any {
	return map[string]any{"operations": w.weights, "set_up": w.setUp != nil, "check": w.check != nil}
}

func (n *Node) onInvoke(m *message) { n.call(m, m.Operation, workload.operations[m.Operation]) }
func (n *Node) onCheck(m *message)  { n.call(m, "check", workload.check) }

func (n *Node) call(m *message, name string, run clientFunction) {
	ctx, cancel := context.WithTimeout(context.Background(), time.Duration(m.TimeoutMs)*time.Millisecond)
	call := &Call{Context: ctx, number: m.ID, name: name}
	go func() {
		defer cancel()
		err := n.client.connect(n)
		if err == nil {
			err = run(n.client.client, call)
		}
		n.reportAssertions()
		if err == nil {
			n.out.Begin("invoke_ok").Number("in_reply_to", call.number).Text("text", call.text).End()
			return
		}
		code, text := uint64(codeUncertain), strings.TrimPrefix(call.text+": "+explained(err), ": ")
		if errors.Is(err, ErrRefused) {
			code = codeRefused
		}
		n.out.Begin("error").Number("in_reply_to", call.number).Number("code", code).Text("text", text).End()
	}()
}

func (c *clientMachine) connect(machine *Node) error {
	if c.isConnected {
		return nil
	}
	client, err := workload.connect(machine)
	if err != nil {
		return fmt.Errorf("%w, because Connect has failed: %w", ErrRefused, err)
	}
	c.client, c.isConnected = client, true
	return nil
}
