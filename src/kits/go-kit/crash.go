// Reports of goroutines that panic or spin.

package kit

import (
	"fmt"
	"path"
	"runtime"
	"strings"
	"time"
)

const (
	// The watchdog counts its own rounds and not the time, so that a debugger or a busy machine does not trigger it.
	watchdogInterval = 100 * time.Millisecond
	watchdogRounds   = 50
	stacksBytesMax   = 64 << 20
)

func (n *Node) reportCrash(cause any) {
	text := fmt.Sprintf("%v, in %s", cause, callers(8))
	n.out.Begin("crashed").Text("text", text).End()
	n.hasEnded = true
}

// callers names the innermost functions of the running goroutine, without addresses, which would differ in a replay.
func callers(count int) string {
	addresses := make([]uintptr, 64)
	frames := runtime.CallersFrames(addresses[:runtime.Callers(0, addresses)])
	var names []string
	for hasMore := true; hasMore && len(names) < count; {
		var frame runtime.Frame
		frame, hasMore = frames.Next()
		switch inPackage, _, _ := strings.Cut(frame.Function, "."); inPackage {
		case "runtime", "sync", "internal/sync", "kraftbed/kit":
		default:
			function, file := path.Base(frame.Function), path.Base(frame.File)
			names = append(names, fmt.Sprintf("%s (%s:%d)", function, file, frame.Line))
		}
	}
	if names == nil {
		return "the kit"
	}
	return strings.Join(names, ", from ")
}

// watchForSpinning ends the process if a step does not end. A loop without a scheduling point cannot be stopped at
// the same place in each replay, so it is not reported as a crash of its node.
func (p *process) watchForSpinning() {
	var step uint64
	for rounds := 0; ; rounds++ {
		time.Sleep(watchdogInterval)
		if n := p.stepping.Load(); n == nil || step != p.steps.Load() {
			step, rounds = p.steps.Load(), 0
		} else if rounds >= watchdogRounds {
			const text = "%s\nnode %d: this goroutine spins or waits for real I/O; time passes only when all block"
			exit(fmt.Sprintf(text, stackOf(n.scheduler.Running()), n.ID))
		}
	}
}

func stackOf(goroutine uint64) string {
	stacks, header := make([]byte, stacksBytesMax), fmt.Sprintf("goroutine %d [", goroutine)
	_, stack, _ := strings.Cut(string(stacks[:runtime.Stack(stacks, true)]), header)
	stack, _, _ = strings.Cut(stack, "\n\n")
	return header + stack
}
