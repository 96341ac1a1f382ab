// Long pauses of single goroutines, at a few places that a whole server rarely visits.
//
// The fault task_stall draws at each visit, so nearly all of its stalls fall on the busiest places. Here, a number that
// the seed has drawn picks the places, and a node's own counts say which of them are rare.

package kit

import (
	"fmt"
	"hash/fnv"
	"math/rand/v2"
	"runtime"
	"slices"
	"time"
)

const (
	rarePauses = "rare_pauses"
	// A run picks one place in so many.
	pickedOneIn = 5
	// A rare place has had at most one visit for so many that the node has made since it is ready.
	rareOneIn = 4000
	// For one start of a node.
	pausesOfPlaceMax, pausesOfNodeMax = 2, 12
	// In election timeouts, for one node of a run. The others pause for at most one, so that they go on without it.
	longPauseMin, longPauseMax = 2, 20
)

type pauses struct {
	picks        uint64 // The setting rare_pauses. It is 0 if there are no pauses, or no more.
	places       map[uint64]*pickedPlace
	visits, made int
	ended        chan struct{}
}

type pickedPlace struct{ visits, pauses int }

func (n *Node) beginPauses() {
	n.scheduler.pauses = pauses{
		picks: uint64(n.Number(rarePauses, 0)), places: map[uint64]*pickedPlace{}, ended: make(chan struct{}),
	}
}

func (n *Node) onEndPauses(*message) {
	if p := &n.scheduler.pauses; p.picks != 0 {
		p.picks = 0
		close(p.ended)
	}
}

// pausesAt returns true after a pause.
func (s *scheduler) pausesAt(pc uintptr) bool {
	n, p := s.node, &s.pauses
	if p.picks == 0 || p.made >= pausesOfNodeMax {
		return false
	}
	if n.store != nil {
		p.visits++
	}
	hash := s.placeAt(pc)
	var random rand.PCG
	random.Seed(hash, p.picks)
	if random.Uint64()%pickedOneIn != 0 {
		return false
	}
	if p.places[hash] == nil {
		p.places[hash] = new(pickedPlace)
	}
	place := p.places[hash]
	if place.visits++; place.visits*rareOneIn > p.visits || place.pauses >= pausesOfPlaceMax {
		return false
	}
	place.pauses, p.made = place.pauses+1, p.made+1
	timeout := uint32(n.ElectionTimeout().Milliseconds())
	ms := 1 + s.Draw(max(1, timeout))
	if n.ID == int(p.picks%uint64(len(n.Voters))) {
		ms = timeout*longPauseMin + s.Draw(1+timeout*(longPauseMax-longPauseMin))
	}
	text := s.placeInWords()
	n.out.Begin("paused").Number("ms", uint64(ms)).Text("text", text).End()
	select {
	case <-time.After(time.Duration(ms) * time.Millisecond):
	case <-p.ended:
	}
	return true
}

// placeInWords names the innermost functions in [Core.Packages].
func (s *scheduler) placeInWords() string {
	stack := make([]uintptr, 32)
	stack = slices.DeleteFunc(stack[:runtime.Callers(0, stack)], func(pc uintptr) bool { return !s.IsCore(pc) })
	return describeStack(stack, 3)
}

// placeAt returns a hash of the function and the line of a call, which no address changes. For a change of the disk,
// pc is 0, and the place is the innermost call in [Core.Packages].
func (s *scheduler) placeAt(pc uintptr) uint64 {
	if pc == 0 {
		var stack [24]uintptr
		for _, pc = range stack[:runtime.Callers(3, stack[:])] {
			if s.IsCore(pc) {
				break
			}
		}
	}
	hashes := s.node.process.placeHashes
	hash, isKnown := hashes[pc]
	if !isKnown {
		function, sum := runtime.FuncForPC(pc-1), fnv.New64a()
		_, line := function.FileLine(pc - 1)
		fmt.Fprint(sum, function.Name(), line)
		hash = sum.Sum64()
		hashes[pc] = hash
	}
	return hash
}
