// What the stream of a socket has beyond that of a Conn: addresses, a limited buffer, and resets.
//
// Its segments have no labels. So all that a step sends to one peer travels as one message, a bundle, together with the
// acknowledgements of all streams to that peer. The number of an acknowledgement is the count of bytes that were read.

package kit

import (
	"net/netip"
	"slices"
	"syscall"
	"time"
)

type flow struct {
	localAddress, remoteAddress netip.AddrPort
	keepAlive, userTimeout      time.Duration // 0 if it is off.

	// Counts of bytes.
	written, readByPeer uint64
	read, reportedRead  uint64
	owesAck             bool
	hasSentClose        bool
	isPeerDead          bool // Its late segments are dropped.
}

// A bundle has segments for one peer, each behind its size.
type bundle struct {
	peer   int
	packet packet
}

const (
	// A write blocks while the peer has not read so many bytes.
	windowBytes = 256 << 10
	// A run is too short for the usual times of keep-alive, so it begins after two request timeouts at the latest.
	flowKeepAliveRounds = 8
)

var loopback = netip.AddrFrom4([4]byte{127, 0, 0, 1})

func (f *flow) room() int { return windowBytes - int(f.written-f.readByPeer) }

// addresses are the data of the segment that opens the stream. A Conn has none.
func (f *flow) addresses() packet {
	if f == nil {
		return nil
	}
	return packet{}.withText(f.localAddress.String()).withText(f.remoteAddress.String())
}

// acceptedFlow is the other end for such a segment.
func acceptedFlow(addresses packet) *flow {
	remote := netip.MustParseAddrPort(addresses.takeText())
	return &flow{remoteAddress: remote, localAddress: netip.MustParseAddrPort(addresses.takeText())}
}

// bundleFor makes sure that a message leaves for this peer.
func (s *sockets) bundleFor(peer int) *bundle {
	for _, b := range s.bundles {
		if b.peer == peer {
			return b
		}
	}
	const usualBytes = 256
	b := &bundle{peer, append(make(packet, 0, usualBytes), bundlePacket)}
	s.bundles = append(s.bundles, b)
	return b
}

func (b *bundle) add(p packet) { b.packet = append(b.packet.withNumbers(uint64(len(p)-1)), p[1:]...) }

// flush sends the bundles to other nodes.
func (s *sockets) flush() {
	for len(s.bundles) > 0 {
		b := s.takeBundle(0)
		s.node.send(b.peer, b.packet, Label{Kind: "tcp"})
	}
}

// deliverLocally lets segments within the node arrive at once, as on Linux's loopback interface.
func (s *sockets) deliverLocally() {
	isLocal := func(b *bundle) bool { return b.peer == s.node.ID }
	for at := slices.IndexFunc(s.bundles, isLocal); at >= 0; at = slices.IndexFunc(s.bundles, isLocal) {
		s.onBundle(s.node.ID, s.takeBundle(at).packet[1:])
	}
}

func (s *sockets) takeBundle(at int) *bundle {
	b := s.bundles[at]
	s.bundles = slices.Delete(s.bundles, at, at+1)
	for _, c := range s.conns {
		if f := c.flow; f != nil && f.owesAck && c.peer == b.peer && c.failure == nil {
			f.owesAck, f.reportedRead = false, f.read
			ack := segment{kind: ackSegment, from: c.local, to: c.remote, number: f.read, received: c.received}
			b.add(ack.packet())
		}
	}
	return b
}

func (s *sockets) onBundle(peer int, p packet) {
	for len(p) > 0 {
		size := p.takeNumber()
		arrived := parseSegment(p[:size])
		p = p[size:]
		if c := s.receiverOf(peer, arrived); c != nil {
			c.onFlowSegment(arrived)
		} else if arrived.kind != resetSegment && arrived.kind != ackSegment && !s.tryAccept(peer, arrived) {
			s.bundleFor(peer).add(arrived.reset())
		}
	}
}

func (s *sockets) tryAccept(peer int, arrived *segment) bool {
	if arrived.to != unknownPort {
		return false
	}
	f := acceptedFlow(arrived.data)
	for _, host := range []netip.Addr{f.localAddress.Addr(), netip.IPv4Unspecified()} {
		if all := s.listeners[netip.AddrPortFrom(host, f.localAddress.Port())]; len(all) > 0 {
			// With SO_REUSEPORT, Linux chooses by a hash of the addresses.
			all[arrived.from%port(len(all))].add(s.open(peer, arrived.from, f))
			return true
		}
	}
	return false
}

// onReset follows a kill of the peer, a refusal of its kernel, or the fault reset. The kernel of a killed process closes
// its sockets in order, unless they have unread data.
func (n *Node) onReset(m *message) {
	const unreadOneIn = 4
	for _, c := range n.sockets.conns {
		switch {
		case c.flow == nil || c.peer != m.Source || c.isGone():
		case !m.Killed || c.flow.isPeerDead || c.remote == unknownPort || n.scheduler.Draw(unreadOneIn) == 0:
			c.abort()
		default:
			c.flow.isPeerDead, c.flow.readByPeer = true, c.flow.written
			clear(c.early)
			c.onSegment(&segment{kind: closeSegment, from: c.remote, number: c.received, received: c.sent})
		}
	}
}

func (s *stream) onFlowSegment(arrived *segment) {
	switch f := s.flow; {
	case f.isPeerDead && arrived.kind != resetSegment:
		return
	case arrived.kind == dataSegment && s.isClosed && arrived.number >= s.received:
		s.abort()
		return
	case arrived.kind != ackSegment:
		f.owesAck = true
	case arrived.number > f.readByPeer:
		if f.room() == 0 {
			s.changed.Broadcast()
		}
		f.readByPeer = arrived.number
	}
	s.onSegment(arrived)
}

// abort resets both ends.
func (s *stream) abort() {
	reset := segment{kind: resetSegment, from: s.local, to: s.remote}
	if s.remote != unknownPort {
		s.send(reset.packet(), Label{})
	}
	s.onSegment(&reset)
}

// take moves the bytes that have arrived, of any number of writes.
func (s *stream) take(into []byte) (size int) {
	for size < len(into) && s.hasData() {
		first := s.unread[0]
		copied := copy(into[size:], first.data)
		if size, first.data = size+copied, first.data[copied:]; len(first.data) == 0 {
			s.unread = dropFirst(s.unread)
		}
	}
	f := s.flow
	if f.read += uint64(size); f.read-f.reportedRead >= windowBytes/4 && s.failure == nil {
		s.acknowledge()
	}
	return size
}

func (s *stream) hasData() bool { return len(s.unread) > 0 && s.unread[0].kind == dataSegment }

func (s *stream) hasPeerClosed() bool {
	return len(s.unread) > 0 && s.unread[len(s.unread)-1].kind == closeSegment
}

// wantsKeepAlive is also true for a full buffer, because the news of free room may be lost.
func (s *stream) wantsKeepAlive() bool {
	f := s.flow
	if f == nil {
		return s.quietRounds >= keepAliveRounds
	}
	rounds := min(flowKeepAliveRounds, int(f.keepAlive/s.node.sockets.round())+1)
	return f.room() == 0 || f.keepAlive > 0 && s.quietRounds >= rounds
}

func (s *stream) hasPassedUserTimeout() bool {
	// The first round may have been short, and the peer may delay its acknowledgement for another one.
	waited := time.Duration(s.quietRounds-2) * s.node.sockets.round()
	return s.flow != nil && s.flow.userTimeout > 0 && waited >= s.flow.userTimeout
}

// errno is the error that Linux gives for the failure of the stream, once.
func (s *stream) errno() syscall.Errno {
	failure, _ := s.failure.(syscall.Errno)
	if failure == syscall.ECONNRESET && s.hasPeerClosed() {
		return syscall.EPIPE
	}
	return failure
}
