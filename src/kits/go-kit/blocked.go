// Lists the goroutines that may be part of a deadlock, for the report of a run without progress.

package kit

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"
)

// A blockage is what several goroutines may have in common.
type blockage struct {
	suspicion suspicion
	text      string
}

// A suspicion orders the list. The likeliest cause comes first, because a report shows only a few lines.
type suspicion int

const (
	holdsMutex suspicion = iota
	sends
	wantsMutex
	awaitsEvent // An idle goroutine does so too.
)

const blockedFramesMax = 3

// blocked has a line for each stack that holds a mutex, or has waited in the Raft for an election timeout.
func (n *Node) blocked(now time.Duration) []string {
	holders, counts := map[uint64]string{}, map[blockage]int{}
	for _, h := range slices.Backward(n.locks.held) {
		holders[h.goroutine] = "the mutex from " + describeStack([]uintptr{h.pc}, 1)
	}
	n.scheduler.EachWaiting(int64(now), func(goroutine uint64, reason string, waited int64, stack []uintptr) {
		reason = strings.TrimSuffix(reason, " (durable)")
		text := fmt.Sprintf("blocked (%s) in %s", reason, describeStack(stack, blockedFramesMax))
		if mutex, isHolder := holders[goroutine]; isHolder {
			counts[blockage{holdsMutex, text + ", holding " + mutex}]++
			delete(holders, goroutine)
		} else if time.Duration(waited) >= n.ElectionTimeout() && reason != "sleep" && !waitsInKit(stack) {
			counts[blockage{suspicionOf(reason), text}]++
		}
	})
	for _, mutex := range holders {
		counts[blockage{holdsMutex, "that ended without unlocking " + mutex}]++
	}
	lines := []string{}
	for _, b := range slices.SortedFunc(maps.Keys(counts), compareBlockages) {
		if counts[b] == 1 {
			lines = append(lines, "1 goroutine "+b.text)
		} else {
			lines = append(lines, fmt.Sprintf("%d goroutines %s", counts[b], b.text))
		}
	}
	return lines
}

func compareBlockages(a, b blockage) int {
	return cmp.Or(cmp.Compare(a.suspicion, b.suspicion), cmp.Compare(a.text, b.text))
}

// suspicionOf takes the word that Go's stack traces have for a wait.
func suspicionOf(reason string) suspicion {
	switch {
	case strings.HasPrefix(reason, "chan send"):
		return sends
	case strings.Contains(reason, "Mutex"):
		return wantsMutex
	}
	return awaitsEvent
}

// waitsInKit is true for a goroutine that waits for the network or the disk, or stalls.
func waitsInKit(stack []uintptr) bool {
	frames := framesOf(stack)
	return len(frames) == 0 || isOfKit(frames[0])
}
