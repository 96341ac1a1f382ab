// net.Conn and net.Listener, for a Raft that brings its own transport. segments.go carries their bytes.

package kit

import (
	"io"
	"net"
	"os"
	"sync"
	"time"
)

// A Listener accepts the connections of other nodes. Each is a [*Conn].
type Listener struct {
	node     *Node
	backlog  []*Conn
	changed  sync.Cond
	isClosed bool

	sharesPort bool // With SO_REUSEPORT.
}

// Listen opens the node's only port. Without it, connections are refused.
func (n *Node) Listen() *Listener {
	n.sockets.listener = n.newListener()
	return n.sockets.listener
}

func (n *Node) newListener() *Listener { return &Listener{node: n, changed: sync.Cond{L: noLock{}}} }

func (l *Listener) add(c *Conn) {
	l.backlog = append(l.backlog, c)
	l.changed.Broadcast()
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
	if l.isClosed {
		return net.ErrClosed
	}
	l.isClosed = true
	l.changed.Broadcast()
	for _, c := range l.backlog {
		c.Close()
	}
	return nil
}

func (l *Listener) Addr() net.Addr { return l.node.address(l.node.ID, listeningPort) }

// A Conn delivers bytes as TCP does: once, in order, and never to a restarted peer. A write never blocks, and a read
// returns bytes of one write only.
type Conn struct {
	stream
	// Describe, if set, returns the label of each write. It must not block.
	Describe func(written []byte) Label

	lastRead      Label
	readDeadline  time.Time
	writeDeadline time.Time
	alarm         *time.Timer // Runs only while a goroutine waits, because each timer that fires costs a step.
}

// Dial connects to a peer. A node that is down does not answer, so the call then ends with the timeout.
// With a timeout of 0, it ends when TCP gives up, after five request timeouts.
func (n *Node) Dial(peer int, timeout time.Duration) (*Conn, error) {
	c := n.sockets.open(peer, unknownPort, nil)
	if timeout != 0 {
		c.readDeadline = time.Now().Add(timeout)
	}
	for c.remote == unknownPort {
		if err := c.wait(); err != nil {
			c.fail(err)
			return nil, err
		}
	}
	c.readDeadline = time.Time{}
	return c, nil
}

func (c *Conn) Read(into []byte) (int, error) {
	if len(into) == 0 && !c.isClosed {
		return 0, nil
	}
	for len(c.unread) == 0 || c.isClosed || hasPassed(c.readDeadline) {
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
	if err := c.err(c.writeDeadline); err != nil || len(data) == 0 {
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
	if c.isClosed {
		return net.ErrClosed
	}
	if c.failure == nil {
		c.transmit(closeSegment, nil, Label{Kind: "tcp_close"})
	}
	c.isClosed = true
	c.changed.Broadcast()
	return nil
}

func (c *Conn) SetReadDeadline(deadline time.Time) error {
	if c.isClosed {
		return net.ErrClosed
	}
	c.readDeadline = deadline
	c.changed.Broadcast()
	return nil
}

func (c *Conn) SetWriteDeadline(deadline time.Time) error {
	if c.isClosed {
		return net.ErrClosed
	}
	c.writeDeadline = deadline
	return nil
}

func (c *Conn) SetDeadline(deadline time.Time) error {
	c.writeDeadline = deadline
	return c.SetReadDeadline(deadline)
}

func (c *Conn) LocalAddr() net.Addr  { return c.node.address(c.node.ID, c.tcpPort(c.local)) }
func (c *Conn) RemoteAddr() net.Addr { return c.node.address(c.peer, c.tcpPort(c.remote)) }

// wait blocks until the connection changes, or returns the reason why waiting is useless.
func (c *Conn) wait() error {
	if err := c.err(c.readDeadline); err != nil {
		return err
	}
	if !c.readDeadline.IsZero() {
		left := time.Until(c.readDeadline)
		if c.alarm == nil {
			c.alarm = time.AfterFunc(left, c.changed.Broadcast)
		}
		c.alarm.Reset(left)
		defer c.alarm.Stop()
	}
	c.changed.Wait()
	return nil
}

func (c *Conn) err(deadline time.Time) error {
	switch {
	case c.isClosed:
		return net.ErrClosed
	case hasPassed(deadline):
		return os.ErrDeadlineExceeded
	}
	return c.failure
}

func hasPassed(deadline time.Time) bool { return !deadline.IsZero() && time.Until(deadline) <= 0 }

// noLock is enough for a sync.Cond, because the kit's code is never interrupted.
type noLock struct{}

func (noLock) Lock()   {}
func (noLock) Unlock() {}
