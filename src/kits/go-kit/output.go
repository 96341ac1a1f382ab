// Writes JSON without reflection and without spaces, which kraftbed reads fastest.

package kit

import (
	"encoding/base64"
	"encoding/json"
	"strconv"
)

// An output is a line under construction. Each value is followed by a comma, and close takes the last one back.
type output struct{ bytes []byte }

func (o *output) begin(kind string) *output { return o.raw(`{"type":"`).raw(kind).raw(`",`) }
func (o *output) end()                      { o.close("},") }

func (o *output) raw(text string) *output {
	o.bytes = append(o.bytes, text...)
	return o
}

func (o *output) close(bracket string) *output {
	if last := len(o.bytes) - 1; o.bytes[last] == ',' {
		o.bytes = o.bytes[:last]
	}
	return o.raw(bracket)
}

// Values.

func (o *output) integer(value uint64) *output {
	o.bytes = strconv.AppendUint(o.bytes, value, 10)
	return o.raw(",")
}

func (o *output) base64(value []byte) *output {
	o.bytes = base64.StdEncoding.AppendEncode(append(o.bytes, '"'), value)
	return o.raw(`",`)
}

func (o *output) json(value any) *output {
	o.bytes = append(o.bytes, encode(value)...)
	return o.raw(",")
}

// Fields.

func (o *output) key(name string) *output                  { return o.raw(`"`).raw(name).raw(`":`) }
func (o *output) number(name string, value uint64) *output { return o.key(name).integer(value) }

func (o *output) text(name, value string) *output {
	for _, letter := range []byte(value) {
		if letter < ' ' || letter > '~' || letter == '"' || letter == '\\' {
			return o.key(name).json(value)
		}
	}
	return o.key(name).raw(`"`).raw(value).raw(`",`)
}

func (o *output) node(name string, id int) *output {
	if id == None {
		return o.key(name).raw("null,")
	}
	return o.number(name, uint64(id))
}

func (o *output) members(members Members) *output {
	o.key("voters").json(append([]int{}, members.Voters...))
	if len(members.Outgoing) > 0 {
		o.key("outgoing").json(members.Outgoing)
	}
	return o
}

func encode(value any) []byte {
	text, err := json.Marshal(value)
	if err != nil {
		panic(err)
	}
	return text
}
