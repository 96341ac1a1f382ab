// The inputs that have waited for a paused server.
//
// The simulator has one connection between two nodes, and delivers one message after the other. A real process finds
// data on many sockets at once. So each TCP connection and each call gets one of the next few milliseconds. The
// goroutines of those in the same millisecond race.

package kit

import (
	"slices"
	"time"
)

const backlogMs = 4

type backlog struct {
	waiting  [backlogMs][]func()
	released int // The milliseconds that are over.
	turns    map[sender]int
}

// A sender is a TCP connection, or with an unknown port all other messages of the peer.
type sender struct {
	peer int
	port port
}

var storeCalls = []string{"put", "get", "get_local", "cas", "delete"}

func (n *Node) onResumed(*message) {
	if n.backlog != nil {
		return
	}
	b := &backlog{turns: map[sender]int{}}
	n.backlog = b
	go func() {
		for b.released < backlogMs {
			time.Sleep(time.Millisecond)
			b.releaseUpTo(b.released + 1)
		}
		n.backlog = nil
	}()
}

func (b *backlog) releaseUpTo(end int) {
	for ; b.released < min(end, backlogMs); b.released++ {
		for _, deliver := range b.waiting[b.released] {
			deliver()
		}
	}
}

// handleOrHold gives a message to its handler, now or in its turn.
func (n *Node) handleOrHold(m *message, handler func(*Node, *message)) {
	b := n.backlog
	switch {
	case b == nil:
		handler(n, m)
	case m.Type == "message" && m.Bytes[0] == bundlePacket:
		peer := m.Source
		for rest := packet(m.Bytes[1:]); len(rest) > 0; {
			all := rest
			size := rest.takeNumber()
			from, one := parseSegment(rest[:size]).from, all[:len(all)-len(rest)+int(size)]
			b.hold(n.turnOf(sender{peer, from}), func() { n.sockets.onBundle(peer, one) })
			rest = rest[size:]
		}
	case m.Type == "message":
		kept := *m
		b.hold(n.turnOf(sender{m.Source, unknownPort}), func() { handler(n, &kept) })
	case slices.Contains(storeCalls, m.Type):
		kept := *m
		b.hold(int(n.scheduler.Draw(backlogMs)), func() { handler(n, &kept) })
	default:
		// The end of a connection must not overtake its data.
		if m.Type == "reset" {
			b.releaseUpTo(backlogMs)
		}
		handler(n, m)
	}
}

func (n *Node) turnOf(s sender) int {
	turn, isDrawn := n.backlog.turns[s]
	if !isDrawn {
		turn = int(n.scheduler.Draw(backlogMs))
		n.backlog.turns[s] = turn
	}
	return turn
}

func (b *backlog) hold(turn int, deliver func()) {
	if turn < b.released {
		deliver()
	} else {
		b.waiting[turn] = append(b.waiting[turn], deliver)
	}
}
