// Ends the process if a step does not end. A loop without a scheduling point cannot be stopped at the same place in
// each replay, so the node gives no answer.

package kit

import (
	"fmt"
	"time"

	"kraftbed/kit/protocol"
)

const (
	watchdogInterval = 100 * time.Millisecond
	exitFailed       = 1
	exitUndecided    = 75
)

// watchSteps does not count the time in which the process waits for a processor, or is suspended.
func (p *process) watchSteps() {
	var step uint64
	var computed, waited time.Duration
	for {
		before := protocol.CPUTime()
		time.Sleep(watchdogInterval)
		used, n := protocol.CPUTime()-before, p.stepping.Load()
		if n == nil || step != p.steps.Load() {
			step, computed, waited = p.steps.Load(), 0, 0
			continue
		}
		computed, waited = computed+used, waited+watchdogInterval
		if n.scheduler.NeedsProcessor() || used > watchdogInterval/10 {
			waited = 0
		}
		if limit := protocol.StepTimeMax; computed >= limit {
			const words = "a goroutine spins: it has used %v of CPU time, and simulated time passes only when all block"
			protocol.ExitInLoop(n.scheduler.Running(), fmt.Sprintf(words, limit))
		} else if waited >= limit {
			const words = "node %d: a goroutine has waited %v for real I/O, which is not simulated, in %s"
			exitBeyondLimit(fmt.Sprintf(words, n.ID, limit, protocol.PlaceOf(n.scheduler.Running())))
		}
	}
}
