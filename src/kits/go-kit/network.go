// Messages between nodes and their labels. Calls and connections are built on them.

package kit

import (
	"cmp"
	"encoding/binary"
	"strings"
)

// A Label says what a message means, for the feature [Labels]. Each kind needs Term and the fields named beside it.
type Label struct {
	Kind                                        Kind
	Term                                        uint64
	PrevIndex, LastIndex, LastTerm, CommitIndex uint64
	OK                                          bool
}

// A Kind may be any other word too, which only traces show. They show OK if the word ends with "_response".
type Kind string

const (
	VoteRequest     Kind = "vote_request"      // LastIndex and LastTerm of the candidate's log.
	VoteResponse    Kind = "vote_response"     // OK.
	PreVoteRequest  Kind = "pre_vote_request"  // As VoteRequest.
	PreVoteResponse Kind = "pre_vote_response" // OK.
	AppendRequest   Kind = "append_request"    // PrevIndex, CommitIndex, and LastIndex: PrevIndex plus its entries.
	AppendResponse  Kind = "append_response"   // OK, and the LastIndex that it confirms.
)

// A packet is a message of the simulated network: one of the bytes below, and then fields.
type packet []byte

const (
	plainPacket byte = iota
	requestPacket
	replyPacket
	segmentPacket
	bundlePacket
)

// Send sends a message that may be lost, doubled or overtaken. It does not block.
func (n *Node) Send(peer int, message []byte, label Label) {
	n.send(peer, append(packet{plainPacket}, message...), label)
}

// Receive sets the handler for the messages of Send. Each message gets a new goroutine.
func (n *Node) Receive(handler func(peer int, message []byte)) { n.receive = handler }

func (n *Node) send(peer int, p packet, label Label) {
	if peer == n.ID {
		go n.deliver(peer, p)
		return
	}
	n.showViewIf(func(present View) bool {
		// The judge compares a vote request with the log of its sender, unless that node has lost the election since.
		known := n.views.settled
		hasLost := known.Role == Candidate && present.Role == Follower
		return label.Kind == VoteRequest && (label.Term > known.Term || hasLost)
	})
	if label.Kind != "" || n.process.core.has(Labels) {
		label.write(n.out.Begin("label")).End()
	}
	n.out.Begin("send").Node("dest", peer).Bytes("bytes", p).End()
}

func (n *Node) onMessage(m *message) { n.deliver(m.Source, m.Bytes) }

func (n *Node) deliver(peer int, p packet) {
	switch fields := p[1:]; p[0] {
	case plainPacket:
		if n.receive != nil {
			go n.receive(peer, fields)
		}
	case requestPacket:
		n.onRequest(peer, fields)
	case replyPacket:
		n.onReply(fields)
	case segmentPacket:
		n.sockets.onSegment(peer, parseSegment(fields))
	case bundlePacket:
		n.sockets.onBundle(peer, fields)
	}
}

func (l Label) write(o *output) *output {
	o.Text("kind", string(cmp.Or(l.Kind, "message")))
	switch l.Kind {
	case VoteRequest, PreVoteRequest:
		o.Number("epoch", l.Term).Number("end", l.LastIndex).Number("last_epoch", l.LastTerm)
	case VoteResponse, PreVoteResponse:
		o.Number("epoch", l.Term)
	case AppendRequest:
		o.Number("epoch", l.Term).Number("from", l.PrevIndex).Number("end", l.LastIndex)
		o.Number("high_watermark", l.CommitIndex)
	case AppendResponse:
		o.Number("epoch", l.Term).Number("end", l.LastIndex)
	default:
		if l.Term > 0 {
			o.Number("epoch", l.Term)
		}
		if l.LastIndex > 0 {
			o.Number("end", l.LastIndex)
		}
	}
	if strings.HasSuffix(string(l.Kind), "_response") {
		o.Bool("ok", l.OK)
	}
	return o
}

func (p packet) withNumbers(numbers ...uint64) packet {
	for _, number := range numbers {
		p = binary.AppendUvarint(p, number)
	}
	return p
}

func (p packet) withText(text string) packet {
	return append(p.withNumbers(uint64(len(text))), text...)
}

func (p *packet) takeNumber() uint64 {
	number, size := binary.Uvarint(*p)
	*p = (*p)[size:]
	return number
}

func (p *packet) takeText() string {
	size := p.takeNumber()
	text := string((*p)[:size])
	*p = (*p)[size:]
	return text
}
