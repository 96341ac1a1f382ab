// Follows the mutexes of a node, to tell a finished change of its view from one that is under way.
//
// A Raft may raise its term, wait for the disk, and only then set its role, all under one mutex. No other goroutine can
// see the state in between, so the judge does not get it either. View need not lock, so the kit finds the mutex itself:
// it is the innermost one of the goroutine that changes the view. Read locks guard no change, and are not followed.

package kit

import "slices"

type locks struct {
	held []*hold // The oldest first.
	// The view has changed under this hold. nil if no change is under way.
	changing *hold
	// The mutexes whose Unlock has finished a change.
	guards map[any]bool
}

// A hold lasts from a Lock to its Unlock.
type hold struct {
	mutex     any
	goroutine uint64
	pc        uintptr // Of the call of Lock.
	// The mutex does not guard the view. For example, an event loop holds it for its whole life.
	isUnrelated bool
}

func (s *scheduler) Locked(mutex any, pc uintptr) {
	// A Cond reports its mutex a second time if its Locker is a type of the Raft.
	if l := &s.node.locks; l.find(mutex) < 0 {
		s.node.look()
		l.held = append(l.held, &hold{mutex: mutex, goroutine: s.Running(), pc: pc})
	}
}

func (s *scheduler) Unlocking(mutex any) {
	n, l := s.node, &s.node.locks
	at := l.find(mutex)
	if at < 0 {
		return
	}
	n.look()
	if l.changing == l.held[at] {
		l.guards[mutex], l.changing = true, nil
		n.settle()
	}
	l.held = slices.Delete(l.held, at, at+1)
}

// MayWait assigns a change to the running goroutine, before another one gets the turn.
func (s *scheduler) MayWait() {
	if len(s.node.locks.held) > 0 {
		s.node.look()
	}
}

func (l *locks) find(mutex any) int {
	return slices.IndexFunc(l.held, func(h *hold) bool { return h.mutex == mutex })
}

// onChange notes that this goroutine has changed the view.
func (l *locks) onChange(goroutine uint64) {
	if l.changing != nil && l.changing.goroutine == goroutine {
		return
	}
	l.changing = nil
	for _, h := range l.held {
		if h.goroutine == goroutine && !h.isUnrelated {
			l.changing = h
		}
	}
}

// onIdle is for the end of a step after which no goroutine waits for the disk or stalls. A mutex that is still held may
// stay so for ever, and must not hide the view unless it is known to guard it.
func (l *locks) onIdle() {
	if l.changing != nil && !l.guards[l.changing.mutex] {
		l.changing.isUnrelated, l.changing = true, nil
	}
}
