// Reads the simulator's messages. The frequent ones are read without reflection, and all others by encoding/json.

package kit

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"errors"
	"strconv"
)

// A message has the fields of all types of messages.
type message struct {
	Type              string
	World, Node, Now  int
	Seed              uint64
	Voters, Observers []int
	Settings          map[string]any
	Files             map[string][]byte
	Bytes, Value      []byte
	Limit             int
	Source            int    `json:"src"`
	Operation         int    `json:"msg_id"`
	OneIn             uint32 `json:"one_in"`
	MaxMs             uint32 `json:"max_ms"`
}

func readMessages(line []byte, handle func(*message)) error {
	rest, isArray := bytes.CutPrefix(bytes.TrimSpace(line), []byte("["))
	if !isArray {
		return errors.New("the line does not begin with [")
	}
	var m message
	for {
		if rest = bytes.TrimLeft(rest, ", \t"); string(rest) == "]" {
			return nil
		}
		m = message{}
		size := bytes.IndexByte(rest, '}') + 1
		if size == 0 || rest[0] != '{' || !m.readFields(rest[1:size-1]) {
			decoder := json.NewDecoder(bytes.NewReader(rest))
			if err := decoder.Decode(&m); err != nil {
				return err
			}
			size = int(decoder.InputOffset())
		}
		handle(&m)
		rest = rest[size:]
	}
}

// readFields gives up at anything but a known field with a number or a text without escapes.
func (m *message) readFields(fields []byte) bool {
	for field := range bytes.SplitSeq(fields, []byte(",")) {
		name, value, _ := bytes.Cut(field, []byte(":"))
		if !m.readField(name, value) {
			return false
		}
	}
	return true
}

func (m *message) readField(name, value []byte) bool {
	var err error
	switch string(name) {
	case `"type"`:
		m.Type, err = strconv.Unquote(string(value))
	case `"bytes"`:
		m.Bytes, err = base64.StdEncoding.AppendDecode(nil, bytes.Trim(value, `"`))
	case `"value"`:
		m.Value, err = base64.StdEncoding.AppendDecode([]byte{}, bytes.Trim(value, `"`))
	case `"world"`:
		m.World, err = strconv.Atoi(string(value))
	case `"node"`:
		m.Node, err = strconv.Atoi(string(value))
	case `"now"`:
		m.Now, err = strconv.Atoi(string(value))
	case `"src"`:
		m.Source, err = strconv.Atoi(string(value))
	case `"msg_id"`:
		m.Operation, err = strconv.Atoi(string(value))
	case `"id"`, `"offset"`:
		// Syncs end in order, and each read gets all new records, so the kit needs neither.
		_, err = strconv.Atoi(string(value))
	case `"limit"`:
		m.Limit, err = strconv.Atoi(string(value))
	default:
		return false
	}
	return err == nil
}
