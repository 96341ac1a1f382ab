// Blocking calls between nodes.

package kit

import (
	"encoding/json"
	"errors"
	"math/rand/v2"
	"time"
)

// A Method is one kind of call. It has no state, so it can be a package variable. Args and Reply travel as JSON, so
// only exported fields arrive. The network may lose, double and reorder calls.
type Method[Args, Reply any] struct {
	Name string
	// Optional, for the feature [Labels].
	LabelRequest func(Args) Label
	LabelReply   func(Args, Reply) Label
}

// ErrNoReply ends a call after [Node.RequestTimeout]. The peer may have handled the request, or may still do so.
var ErrNoReply = errors.New("no reply within the request timeout")

type calls struct {
	handlers map[string]func(args []byte) (reply []byte, label Label)
	waiting  map[uint64]chan []byte
}

func (c *calls) init() {
	c.handlers, c.waiting = map[string]func([]byte) ([]byte, Label){}, map[uint64]chan []byte{}
}

// Serve sets the node's handler. Each request gets a new goroutine. Requests without a handler are lost.
func (m Method[Args, Reply]) Serve(n *Node, handler func(Args) Reply) {
	n.calls.handlers[m.Name] = func(request []byte) ([]byte, Label) {
		args := decode[Args](request)
		reply, label := handler(args), Label{Kind: Kind(m.Name + "Reply")}
		if m.LabelReply != nil {
			label = m.LabelReply(args, reply)
		}
		return encode(reply), label
	}
}

// Call sends a request from the node to a peer, and waits for the reply. The only error is [ErrNoReply].
func (m Method[Args, Reply]) Call(n *Node, peer int, args Args) (Reply, error) {
	label := Label{Kind: Kind(m.Name)}
	if m.LabelRequest != nil {
		label = m.LabelRequest(args)
	}
	// With a counter as the id, a late reply to a call before a restart would answer a new call.
	id, replies := rand.Uint64(), make(chan []byte, 1)
	n.calls.waiting[id] = replies
	n.send(peer, append(packet{requestPacket}.withNumbers(id).withText(m.Name), encode(args)...), label)
	select {
	case reply := <-replies:
		return decode[Reply](reply), nil
	case <-time.After(n.RequestTimeout()):
		delete(n.calls.waiting, id)
		return *new(Reply), ErrNoReply
	}
}

func (n *Node) onRequest(peer int, request packet) {
	id, method := request.takeNumber(), request.takeText()
	if handler := n.calls.handlers[method]; handler != nil {
		go func() {
			reply, label := handler(request)
			n.send(peer, append(packet{replyPacket}.withNumbers(id), reply...), label)
		}()
	}
}

func (n *Node) onReply(reply packet) {
	id := reply.takeNumber()
	if replies := n.calls.waiting[id]; replies != nil {
		delete(n.calls.waiting, id)
		replies <- reply
	}
}

func encode(value any) []byte {
	text, err := json.Marshal(value)
	if err != nil {
		panic(err)
	}
	return text
}

func decode[Value any](text []byte) (value Value) {
	if err := json.Unmarshal(text, &value); err != nil {
		panic(err)
	}
	return value
}
