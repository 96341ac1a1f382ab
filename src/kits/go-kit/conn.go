// net.Conn and net.Listener, for a Raft that brings its own transport. segments.go carries their bytes.

package kit

import (
	"io"
	"net"
	"os"
	"strconv"
	"sync"
	"time"
)

// An Addr is the id of a node.
type Addr int

func (Addr) Network() string  { return "kraftbed" }
func (a Addr) String() string { return strconv.Itoa(int(a)) }

// A Listener accepts the connections of other nodes. Each is a [*Conn].
type Listener struct {
	node     *Node
	backlog  []*Conn
	changed  sync.Cond
	isClosed bool
}

// Listen opens the node's only port. Without it, connections are refused.
func (n *Node) Listen() *Listener {
	n.sockets.listener = &Listener{node: n, changed: sync.Cond{L: noLock{}}}
	return n.sockets.listener
}

func (l *Listener) Accept() (net.Conn, error) {
	for len(l.backlog) == 0 && !l.isClosed {
		l.changed.Wait()
	}
	if l.isClosed {
		return nil, net.ErrClosed
	}
	c := l.backlog[0]
	l.backlog = l.backlog[1:]
	return c, nil
}

func (l *Listener) Close() error {
	l.isClosed = true
	l.changed.Broadcast()
	for _, c := range l.backlog {
		c.Close()
	}
	return nil
}

func (l *Listener) Addr() net.Addr { return Addr(l.node.ID) }

// A Conn delivers bytes as TCP does: once, in order, and never to a restarted peer. A write never blocks, and a read
// returns bytes of one write only.
type Conn struct {
	stream
	// Describe, if set, returns the label of each write. It must not block.
	Describe func(written []byte) Label

	lastRead Label
	deadline time.Time
	alarm    *time.Timer // Runs only while a goroutine waits, because each timer that fires costs a step.
}

// Dial connects to a peer. A node that is down does not answer, so the call then ends with the timeout.
func (n *Node) Dial(peer int, timeout time.Duration) (*Conn, error) {
	c := n.sockets.open(peer, unknownPort)
	c.deadline = time.Now().Add(timeout)
	for c.remote == unknownPort {
		if err := c.wait(); err != nil {
			c.fail(err)
			return nil, err
		}
	}
	c.deadline = time.Time{}
	return c, nil
}

func (c *Conn) Read(into []byte) (int, error) {
	for len(c.unread) == 0 || c.isClosed {
		if err := c.wait(); err != nil {
			return 0, err
		}
	}
	first := c.unread[0]
	if first.kind == closeSegment {
		return 0, io.EOF
	}
	size := copy(into, first.data)
	if c.lastRead, first.data = first.label, first.data[size:]; len(first.data) == 0 {
		c.unread = dropFirst(c.unread)
	}
	return size, nil
}

// LastRead returns Kind and LastIndex of the peer's label for the bytes last read. The label of a response needs them.
func (c *Conn) LastRead() Label { return c.lastRead }

func (c *Conn) Write(data []byte) (int, error) {
	if err := c.err(); err != nil || len(data) == 0 {
		return 0, err
	}
	var label Label
	if c.Describe != nil {
		label = c.Describe(data)
	}
	c.transmit(dataSegment, data, label)
	return len(data), nil
}

func (c *Conn) Close() error {
	if c.err() == nil {
		c.transmit(closeSegment, nil, Label{Kind: "tcp_close"})
	}
	c.isClosed = true
	c.changed.Broadcast()
	return nil
}

func (c *Conn) SetReadDeadline(deadline time.Time) error {
	c.deadline = deadline
	c.changed.Broadcast()
	return nil
}

func (c *Conn) SetDeadline(deadline time.Time) error { return c.SetReadDeadline(deadline) }
func (c *Conn) SetWriteDeadline(time.Time) error     { return nil }
func (c *Conn) LocalAddr() net.Addr                  { return Addr(c.node.ID) }
func (c *Conn) RemoteAddr() net.Addr                 { return Addr(c.peer) }

// wait blocks until the connection changes, or returns the reason why waiting is useless.
func (c *Conn) wait() error {
	if err := c.err(); err != nil {
		return err
	}
	if !c.deadline.IsZero() {
		left := time.Until(c.deadline)
		if left <= 0 {
			return os.ErrDeadlineExceeded
		}
		if c.alarm == nil {
			c.alarm = time.AfterFunc(left, c.changed.Broadcast)
		}
		c.alarm.Reset(left)
		defer c.alarm.Stop()
	}
	c.changed.Wait()
	return nil
}

func (c *Conn) err() error {
	if c.isClosed {
		return net.ErrClosed
	}
	return c.failure
}

// noLock is enough for a sync.Cond, because the kit's code is never interrupted.
type noLock struct{}

func (noLock) Lock()   {}
func (noLock) Unlock() {}
