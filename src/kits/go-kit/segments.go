// A small TCP on messages that may be lost, doubled and reordered.
//
// Each end numbers its segments, and sends them again until they are acknowledged. Every message costs a step, so
// acknowledgements travel with the data; only a segment that arrives twice gets one of its own. An idle end sends a
// keep-alive, so that a reader without a deadline learns that its peer is gone.

package kit

import (
	"cmp"
	"math/rand/v2"
	"net/netip"
	"slices"
	"sync"
	"syscall"
	"time"
)

type segment struct {
	kind     segmentKind
	from, to port
	number   uint64
	received uint64 // The sender has all segments below this number.
	label    Label
	data     []byte
}

type segmentKind uint64

const (
	emptySegment segmentKind = iota // Opens a connection, accepts it, or keeps it alive.
	dataSegment
	closeSegment
	ackSegment   // Has no number.
	resetSegment // Has no number.
)

// A port names one end of a connection. It is random, so that a restarted node does not use it again.
type port uint64

const unknownPort port = 0

// Times are counted in rounds, so that all connections of a node share one timer.
const (
	roundsPerRequestTimeout = 4
	keepAliveRounds         = 32
	giveUpRounds            = 20
	resentSegmentsMax       = 16 // In one round, if each is a message.
)

// The pauses grow, so that a slow network does not get ever more messages.
var resendRounds = []int{2, 4, 8, 16}

// sockets has the connections of a node.
type sockets struct {
	node     *Node
	listener *Listener
	conns    []*Conn
	hasTimer bool
	// For the feature Linux.
	listeners map[netip.AddrPort][]*Listener
	bundles   []*bundle
}

// A stream is one end of a connection.
type stream struct {
	node           *Node
	peer           int
	local, remote  port
	dialer         port // One of these two.
	sent, received uint64
	unacknowledged []packet // The last ones sent.
	quietRounds    int      // Since the last acknowledgement, or since the stream began to wait for one.
	early          map[uint64]*segment
	unread         []*segment
	changed        sync.Cond
	isClosed       bool
	failure        error
	flow           *flow // nil unless a socket holds the stream.
}

func (s *sockets) open(peer int, remote port, f *flow) *Conn {
	c := &Conn{stream: stream{node: s.node, peer: peer, local: 1 + rand.N[port](1<<42), remote: remote, flow: f}}
	c.changed.L, c.early = noLock{}, map[uint64]*segment{}
	c.dialer = cmp.Or(remote, c.local)
	s.conns = append(s.conns, c)
	if !s.hasTimer {
		s.hasTimer = true
		go s.runRounds()
	}
	if remote == unknownPort {
		c.transmit(emptySegment, f.addresses(), Label{Kind: "tcp_open"})
	} else {
		c.received++
		c.transmit(emptySegment, nil, Label{Kind: "tcp_accept"})
	}
	return c
}

func (s *sockets) runRounds() {
	for len(s.conns) > 0 {
		time.Sleep(s.round())
		s.conns = slices.DeleteFunc(s.conns, (*Conn).isGone)
		for _, c := range s.conns {
			c.onRound()
		}
		s.deliverLocally()
	}
	s.hasTimer = false
}

func (s *sockets) round() time.Duration { return s.node.RequestTimeout() / roundsPerRequestTimeout }

func (s *sockets) receiverOf(peer int, arrived *segment) *Conn {
	for _, c := range s.conns {
		if c.peer == peer && c.isReceiverOf(arrived) && !c.isGone() {
			return c
		}
	}
	return nil
}

func (s *sockets) onSegment(peer int, arrived *segment) {
	if c := s.receiverOf(peer, arrived); c != nil {
		c.onSegment(arrived)
	} else if l := s.listener; arrived.to == unknownPort && l != nil && !l.isClosed {
		l.add(s.open(peer, arrived.from, nil))
	} else if arrived.kind != resetSegment {
		s.node.send(peer, arrived.reset(), Label{Kind: "tcp_reset"})
	}
}

func (s *stream) isReceiverOf(arrived *segment) bool {
	if arrived.to == unknownPort {
		return arrived.from == s.remote
	}
	return arrived.to == s.local && (arrived.from == s.remote || s.remote == unknownPort)
}

func (s *stream) isGone() bool { return s.failure != nil || s.isClosed && len(s.unacknowledged) == 0 }

func (s *stream) onSegment(arrived *segment) {
	if arrived.kind == resetSegment {
		if s.remote == unknownPort {
			s.fail(syscall.ECONNREFUSED)
		} else {
			s.fail(syscall.ECONNRESET)
		}
		return
	}
	s.remote = arrived.from
	for s.sent-uint64(len(s.unacknowledged)) < arrived.received {
		s.unacknowledged, s.quietRounds = dropFirst(s.unacknowledged), 0
	}
	switch {
	case arrived.kind == ackSegment:
	case arrived.number < s.received:
		s.acknowledge()
	case arrived.number > s.received:
		s.early[arrived.number] = arrived
	default:
		for next := arrived; next != nil; next = s.early[s.received] {
			delete(s.early, s.received)
			s.received++
			if next.kind != emptySegment {
				s.unread = append(s.unread, next)
			}
		}
		s.changed.Broadcast()
	}
}

func (s *stream) onRound() {
	s.quietRounds++
	if s.flow != nil && s.flow.owesAck {
		s.acknowledge()
	}
	switch {
	case len(s.unacknowledged) == 0:
		if s.wantsKeepAlive() {
			s.transmit(emptySegment, nil, Label{Kind: "tcp_keep_alive"})
		}
	case s.quietRounds >= giveUpRounds || s.hasPassedUserTimeout():
		s.fail(syscall.ETIMEDOUT)
	case slices.Contains(resendRounds, s.quietRounds):
		// The Raft has sent the message once, and the judge has seen its label then.
		for i, p := range s.unacknowledged {
			if i < resentSegmentsMax || s.flow != nil {
				s.send(p, Label{Kind: "tcp_resend"})
			}
		}
	}
}

func (s *stream) transmit(kind segmentKind, data []byte, label Label) {
	if len(s.unacknowledged) == 0 {
		s.quietRounds = 0
	}
	p := (&segment{kind, s.local, s.remote, s.sent, s.received, label, data}).packet()
	s.sent, s.unacknowledged = s.sent+1, append(s.unacknowledged, p)
	s.send(p, label)
}

func (s *stream) acknowledge() {
	if s.flow != nil {
		s.flow.owesAck = true
		s.node.sockets.bundleFor(s.peer)
	} else {
		ack := segment{kind: ackSegment, from: s.local, to: s.remote, received: s.received}
		s.send(ack.packet(), Label{Kind: "tcp_ack"})
	}
}

func (s *stream) send(p packet, label Label) {
	if s.flow != nil {
		s.node.sockets.bundleFor(s.peer).add(p)
	} else {
		s.node.send(s.peer, p, label)
	}
}

func (s *stream) fail(err error) {
	s.failure = err
	s.changed.Broadcast()
}

// reset answers a segment that has no receiver.
func (s *segment) reset() packet {
	return (&segment{kind: resetSegment, from: s.to, to: s.from}).packet()
}

func (s *segment) packet() packet {
	const usualHeaderBytes = 48
	p := append(make(packet, 0, usualHeaderBytes+len(s.data)), segmentPacket)
	p = p.withNumbers(uint64(s.kind), uint64(s.from), uint64(s.to), s.number, s.received, s.label.LastIndex)
	return append(p.withText(string(s.label.Kind)), s.data...)
}

func parseSegment(p packet) *segment {
	s := &segment{kind: segmentKind(p.takeNumber()), from: port(p.takeNumber()), to: port(p.takeNumber())}
	s.number, s.received = p.takeNumber(), p.takeNumber()
	s.label = Label{LastIndex: p.takeNumber(), Kind: Kind(p.takeText())}
	s.data = p
	return s
}

// dropFirst keeps the capacity of a short queue, which then needs no new memory.
func dropFirst[Element any](queue []Element) []Element {
	const movedMax = 16
	if len(queue) > movedMax {
		return queue[1:]
	}
	return slices.Delete(queue, 0, 1)
}
