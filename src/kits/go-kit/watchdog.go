// Ends the process if a step does not end. A loop without a scheduling point cannot be stopped at the same place in
// each replay, so it is not reported as a crash of its node.

package kit

import (
	"fmt"
	"os"
	"runtime"
	"slices"
	"strings"
	"syscall"
	"time"
)

const (
	stepTimeMax      = 5 * time.Second
	watchdogInterval = 100 * time.Millisecond
	stacksBytesMax   = 64 << 20
	// The simulator shows the last 12 lines of standard error, and a frame has two.
	shownFramesMax = 5
	exitFailed     = 1
	exitUndecided  = 75
)

// watchSteps does not count the time in which the process waits for a processor, or is suspended.
func (p *process) watchSteps() {
	var step uint64
	var computed, waited time.Duration
	for {
		before := cpuTime()
		time.Sleep(watchdogInterval)
		used, n := cpuTime()-before, p.stepping.Load()
		if n == nil || step != p.steps.Load() {
			step, computed, waited = p.steps.Load(), 0, 0
			continue
		}
		computed, waited = computed+used, waited+watchdogInterval
		if n.scheduler.NeedsProcessor() || used > watchdogInterval/10 {
			waited = 0
		}
		if computed >= stepTimeMax {
			n.exit(exitFailed, "spins: it has used %v of CPU time, and simulated time passes only when all block")
		} else if waited >= stepTimeMax {
			n.exit(exitUndecided, "has waited %v for real I/O, which is not simulated")
		}
	}
}

func (n *Node) exit(code int, problem string) {
	fmt.Fprintf(os.Stderr, "%snode %d: a goroutine "+problem+"\n", stackOf(n.scheduler.Running()), n.ID, stepTimeMax)
	os.Exit(code)
}

func cpuTime() time.Duration {
	var usage syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &usage); err != nil {
		exit("cannot read the CPU time: " + err.Error())
	}
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}

// stackOf returns the innermost frames outside of Go's internals.
func stackOf(goroutine uint64) string {
	stacks, header := make([]byte, stacksBytesMax), fmt.Sprintf("goroutine %d [", goroutine)
	_, stack, _ := strings.Cut(string(stacks[:runtime.Stack(stacks, true)]), header)
	stack, _, _ = strings.Cut(stack, "\n\n")
	_, stack, _ = strings.Cut(stack, "\n")
	var frames []string
	for frame := range slices.Chunk(strings.Split(strings.TrimSpace(stack), "\n"), 2) {
		isInternal := strings.HasPrefix(frame[0], "internal/") || strings.HasPrefix(frame[0], "syscall.")
		if !isInternal && len(frames) < shownFramesMax {
			frames = append(frames, strings.Join(frame, "\n")+"\n")
		}
	}
	return strings.Join(frames, "")
}
