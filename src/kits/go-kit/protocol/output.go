// Writes JSON without reflection and without spaces, which kraftbed reads fastest.

package protocol

import (
	"encoding/base64"
	"encoding/json"
	"strconv"
)

// An Output is a line under construction. Each value is followed by a comma, and close takes the last one back.
type Output struct{ line []byte }

// Objects and arrays. End ends the objects of Begin, BeginObject and BeginStep. A step begins in its array of outputs.

func (o *Output) Begin(kind string) *Output      { return o.enclose(`{"type":"`, kind, `",`) }
func (o *Output) BeginObject() *Output           { return o.raw("{") }
func (o *Output) BeginStep()                     { o.raw(`{"outputs":[`) }
func (o *Output) End()                           { o.close("},") }
func (o *Output) BeginArray(name string) *Output { return o.Key(name).raw("[") }
func (o *Output) EndArray() *Output              { return o.close("],") }

// Size is the number of bytes so far.
func (o *Output) Size() int { return len(o.line) }

// Refuse answers a message that the adapter does not support.
func (o *Output) Refuse(reason string) {
	const codeNotSupported = 10
	o.Begin("error").Number("code", codeNotSupported).Text("text", reason).End()
}

// Fields.

func (o *Output) Key(name string) *Output                  { return o.enclose(`"`, name, `":`) }
func (o *Output) Number(name string, value uint64) *Output { return o.Key(name).integer(value) }
func (o *Output) Bytes(name string, value []byte) *Output  { return o.Key(name).base64(value) }
func (o *Output) JSON(name string, value any) *Output      { return o.Key(name).Value(value) }

func (o *Output) Bool(name string, value bool) *Output {
	return o.Key(name).raw(strconv.FormatBool(value)).raw(",")
}

func (o *Output) Text(name, value string) *Output {
	for _, letter := range []byte(value) {
		if letter < ' ' || letter > '~' || letter == '"' || letter == '\\' {
			return o.JSON(name, value)
		}
	}
	return o.Key(name).enclose(`"`, value, `",`)
}

// Node writes null for -1, which stands for no node.
func (o *Output) Node(name string, id int) *Output {
	if id == -1 {
		return o.Key(name).raw("null,")
	}
	return o.Number(name, uint64(id))
}

// Elements of arrays.

// Value uses reflection, so it is meant for rare values.
func (o *Output) Value(value any) *Output {
	text, err := json.Marshal(value)
	if err != nil {
		panic(err)
	}
	o.line = append(o.line, text...)
	return o.raw(",")
}

func (o *Output) Record(offset uint64, value []byte) {
	o.raw("[").integer(offset).base64(value).EndArray()
}

// BeginEntry begins the array of a log entry. Its new members may follow.
func (o *Output) BeginEntry(epoch uint64, checksum uint32) {
	o.raw("[").integer(epoch).integer(uint64(checksum))
}

// Take moves the elements of another output here.
func (o *Output) Take(from *Output) { o.line, from.line = append(o.line, from.line...), from.line[:0] }

// TakeLine adds the answers in a line that another process has written with [Serve].
func (o *Output) TakeLine(line []byte) {
	o.line = append(append(o.line, line[len("["):len(line)-len("]\n")]...), ',')
}

func (o *Output) integer(value uint64) *Output {
	o.line = strconv.AppendUint(o.line, value, 10)
	return o.raw(",")
}

func (o *Output) base64(value []byte) *Output {
	o.line = base64.StdEncoding.AppendEncode(append(o.line, '"'), value)
	return o.raw(`",`)
}

func (o *Output) raw(text string) *Output {
	o.line = append(o.line, text...)
	return o
}

func (o *Output) enclose(before, text, after string) *Output {
	o.line = append(append(append(o.line, before...), text...), after...)
	return o
}

func (o *Output) close(bracket string) *Output {
	if last := len(o.line) - 1; o.line[last] == ',' {
		o.line = o.line[:last]
	}
	return o.raw(bracket)
}
