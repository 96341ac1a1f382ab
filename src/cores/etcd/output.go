package main

import (
	"encoding/base64"
	"encoding/json"
	"strconv"
	"strings"
)

// output writes the answers to one line of messages, without spaces. An object is begun by tell and ended by end; each of its fields
// brings the comma that stands before it.
type output struct {
	line []byte
}

func (o *output) beginLine() { o.line = append(o.line[:0], '[') }

func (o *output) endLine() []byte {
	o.line = append(o.line, "]\n"...)
	return o.line
}

func (o *output) beginStep() {
	o.comma()
	o.line = append(o.line, `{"outputs":[`...)
}

// endStep says when the node wants a tick.
func (o *output) endStep(next int64) {
	o.line = append(o.line, ']')
	if next != never {
		o.number("next", uint64(next))
	}
	o.line = append(o.line, '}')
}

// raw writes an element of an array as it is.
func (o *output) raw(json string) {
	o.comma()
	o.line = append(o.line, json...)
}

func (o *output) tell(kind string) *output {
	o.comma()
	o.line = append(o.line, `{"type":"`...)
	o.line = append(o.line, kind...)
	o.line = append(o.line, '"')
	return o
}

func (o *output) end() { o.line = append(o.line, '}') }

func (o *output) name(name string) {
	o.line = append(o.line, `,"`...)
	o.line = append(o.line, name...)
	o.line = append(o.line, `":`...)
}

func (o *output) number(name string, value uint64) *output {
	o.name(name)
	o.line = strconv.AppendUint(o.line, value, 10)
	return o
}

// node writes the number of a node, or null for a negative one.
func (o *output) node(name string, node int) *output {
	if node < 0 {
		o.name(name)
		o.line = append(o.line, "null"...)
		return o
	}
	return o.number(name, uint64(node))
}

func (o *output) truth(name string, value bool) *output {
	o.name(name)
	o.line = strconv.AppendBool(o.line, value)
	return o
}

// json writes any value. It is slow, and meant for rare ones.
func (o *output) json(name string, value any) *output {
	o.name(name)
	text, _ := json.Marshal(value) // Texts, numbers and lists of them always have a form in JSON.
	o.line = append(o.line, text...)
	return o
}

// word is text that means the same in JSON, without a need for escapes.
func (o *output) word(name, value string) *output {
	o.name(name)
	o.line = append(o.line, '"')
	o.line = append(o.line, value...)
	o.line = append(o.line, '"')
	return o
}

func (o *output) bytes(name string, value []byte) *output {
	o.name(name)
	o.base64(value)
	return o
}

func (o *output) beginArray(name string) {
	o.name(name)
	o.line = append(o.line, '[')
}

func (o *output) endArray() { o.line = append(o.line, ']') }

// record writes an offset and a value as an element of an array.
func (o *output) record(offset uint64, value []byte) {
	o.comma()
	o.line = append(o.line, '[')
	o.line = strconv.AppendUint(o.line, offset, 10)
	o.line = append(o.line, ',')
	o.base64(value)
	o.line = append(o.line, ']')
}

// entry writes an epoch, a checksum and, unless they are nil, the new members as an element of an array.
func (o *output) entry(epoch uint64, checksum uint32, members any) {
	o.comma()
	o.line = append(strconv.AppendUint(append(o.line, '['), epoch, 10), ',')
	o.line = strconv.AppendUint(o.line, uint64(checksum), 10)
	if members != nil {
		text, _ := json.Marshal(members)
		o.line = append(append(o.line, ','), text...)
	}
	o.line = append(o.line, ']')
}

// Write makes a log line of these bytes, so that a logger can write to the output.
func (o *output) Write(line []byte) (int, error) {
	o.tell("log").json("text", strings.TrimSpace(string(line))).end()
	return len(line), nil
}

func (o *output) base64(value []byte) {
	o.line = append(o.line, '"')
	o.line = base64.StdEncoding.AppendEncode(o.line, value)
	o.line = append(o.line, '"')
}

// comma stands before each element of an array but the first.
func (o *output) comma() {
	if o.line[len(o.line)-1] != '[' {
		o.line = append(o.line, ',')
	}
}
