// Takes the place of Go's poller: a goroutine waits until its socket is ready, closed, or past its deadline.

package kit

import (
	"sync"
	"syscall"
	"time"
)

// A polled socket belongs to one descriptor. Its duplicates have their own deadlines.
type polled struct {
	*socket
	isEvicted      bool
	reader, writer waiter
}

type waiter struct {
	deadline  time.Time
	isWaiting bool
	alarm     *time.Timer // Runs only while a goroutine waits, because each timer that fires costs a step.
}

// The modes and results of package internal/poll.
const (
	reading, writing                  = 'r', 'w'
	pollOK, pollClosing, pollTimedOut = 0, 1, 2
)

// CanPoll registers a socket, and refuses a file.
func (k *kernel) CanPoll(fd int) bool {
	s, isSocket := k.find(fd).(*socket)
	if isSocket {
		k.polled[fd] = &polled{socket: s}
	}
	return isSocket
}

// PollState comes before each read and write.
func (k *kernel) PollState(fd, mode int) int {
	switch p := k.polled[fd]; {
	case p == nil:
	case p.isEvicted:
		return pollClosing
	case hasPassed(p.waiter(mode).deadline):
		return pollTimedOut
	}
	return pollOK
}

// PollWait comes after EAGAIN.
func (k *kernel) PollWait(fd, mode int) int {
	p := k.polled[fd]
	w := p.waiter(mode)
	k.node.scheduler.MayWait()
	w.isWaiting = true
	p.setAlarm(w)
	for k.PollState(fd, mode) == pollOK && !p.isReady(mode) {
		p.changed().Wait()
	}
	w.isWaiting = false
	p.setAlarm(w)
	return k.PollState(fd, mode)
}

// SetDeadline takes one mode or the sum of both, and nanoseconds from now. 0 removes the deadline.
func (k *kernel) SetDeadline(fd, modes int, after int64) {
	var deadline time.Time
	if after != 0 {
		deadline = time.Now().Add(time.Duration(after))
	}
	for _, mode := range []int{reading, writing} {
		if p := k.polled[fd]; p != nil && (modes == mode || modes == reading+writing) {
			p.waiter(mode).deadline = deadline
			p.setAlarm(p.waiter(mode))
		}
	}
}

// Evict ends all waits, before a close.
func (k *kernel) Evict(fd int) {
	if p := k.polled[fd]; p != nil {
		if p.isEvicted = true; p.reader.isWaiting || p.writer.isWaiting {
			p.wake()
		}
	}
}

func (p *polled) waiter(mode int) *waiter {
	if mode == reading {
		return &p.reader
	}
	return &p.writer
}

func (p *polled) setAlarm(w *waiter) {
	switch {
	case !w.isWaiting || w.deadline.IsZero():
		if w.alarm != nil {
			w.alarm.Stop()
		}
	case hasPassed(w.deadline):
		p.wake()
	case w.alarm == nil:
		w.alarm = time.AfterFunc(time.Until(w.deadline), p.wake)
	default:
		w.alarm.Reset(time.Until(w.deadline))
	}
}

// await returns whether the socket is ready. Only a blocking socket waits for that.
func (s *socket) await(mode int) bool {
	if s.flags&syscall.O_NONBLOCK == 0 {
		for s.kernel.node.sockets.deliverLocally(); !s.isReady(mode); {
			s.changed().Wait()
		}
	}
	return s.isReady(mode)
}

func (s *socket) isReady(mode int) bool {
	switch c := s.conn; {
	case s.listener != nil && mode == reading:
		return len(s.listener.backlog) > 0
	case c == nil || c.failure != nil:
		return true
	case mode == reading:
		return len(c.unread) > 0 || s.hasShutReading
	default:
		return c.remote != unknownPort && (c.flow.room() > 0 || c.flow.hasSentClose)
	}
}

func (s *socket) wake() { s.changed().Broadcast() }

func (s *socket) changed() *sync.Cond {
	if s.listener != nil {
		return &s.listener.changed
	}
	return &s.conn.changed
}
