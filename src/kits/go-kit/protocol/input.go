// Reads the frequent messages without reflection.

package protocol

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"errors"
)

// input reads messages as the simulator writes them: fields that it knows, and text without escapes. Where it finds anything else, the
// whole line goes to encoding/json, which takes five times as long.
type input struct {
	rest []byte
	ok   bool
}

// readLine reads an array of messages. It reuses the memory of the last line's messages, but not that of their bytes.
func readLine(line []byte, messages []Message) ([]Message, error) {
	in := input{rest: line, ok: true}
	messages = messages[:0]
	in.array(func() {
		messages = append(messages, Message{})
		m, text := &messages[len(messages)-1], in.rest
		in.message(m)
		m.JSON = text[:len(text)-len(in.rest)]
	})
	if in.ok && len(in.rest) == 0 {
		return messages, nil
	}
	messages = nil
	err := json.Unmarshal(line, &messages)
	if err == nil && messages == nil {
		err = errors.New("the line does not begin with [")
	}
	var trees []struct{ Tree []Unsynced }
	var texts []json.RawMessage
	if err == nil && json.Unmarshal(line, &trees) == nil && json.Unmarshal(line, &texts) == nil {
		for i, of := range trees {
			messages[i].Unsynced, messages[i].JSON = of.Tree, texts[i]
		}
	}
	return messages, err
}

func (in *input) message(m *Message) {
	in.object(func(name []byte) {
		switch string(name) {
		case "type":
			m.Type = string(in.text())
		case "world":
			m.World = int(in.number())
		case "node":
			m.Node = int(in.number())
		case "now":
			m.Now = in.number()
		case "src":
			m.Source = int(in.number())
		case "msg_id", "id":
			m.ID = uint64(in.number())
		case "offset":
			m.Offset = uint64(in.number())
		case "limit":
			m.Limit = int(in.number())
		case "one_in":
			m.OneIn = uint32(in.number())
		case "max_ms":
			m.MaxMs = uint32(in.number())
		case "bytes":
			m.Bytes = in.base64()
		case "value":
			m.Value = in.base64()
		case "key":
			m.Key = string(in.text())
		case "operation":
			m.Operation = string(in.text())
		case "timeout_ms":
			m.TimeoutMs = uint64(in.number())
		case "from":
			m.From = in.base64OrNull()
		case "killed":
			m.Killed = in.truth()
		case "member":
			m.Member = int(in.number())
		case "seed":
			m.Seed = uint64(in.number())
		case "voters":
			in.nodes(&m.Voters)
		case "observers":
			in.nodes(&m.Observers)
		case "settings":
			m.Settings = Settings{}
			in.object(func(name []byte) { m.Settings[string(name)] = in.setting() })
		case "files":
			m.Files = map[string][]byte{}
			in.object(func(name []byte) { m.Files[string(name)] = in.base64() })
		case "tree":
			in.array(func() {
				entry, unsynced := in.treeEntry()
				m.Tree, m.Unsynced = append(m.Tree, entry), append(m.Unsynced, unsynced)
			})
		case "cluster_id", "directory_id":
			in.text()
		default:
			in.ok = false
		}
	})
}

func (in *input) treeEntry() (e TreeEntry, unsynced Unsynced) {
	in.object(func(name []byte) {
		switch string(name) {
		case "path":
			e.Path = string(in.text())
		case "directory":
			e.Directory = in.truth()
		case "length":
			e.Length = int(in.number())
		case "parts":
			in.array(func() { e.Parts = append(e.Parts, in.part()) })
		case "unsynced_name":
			unsynced.Name = in.truth()
		case "unsynced_from":
			at := int(in.number())
			unsynced.From = &at
		default:
			in.ok = false
		}
	})
	return e, unsynced
}

func (in *input) part() (p Part) {
	in.object(func(name []byte) {
		switch string(name) {
		case "at":
			p.At = int(in.number())
		case "bytes":
			p.Bytes = in.base64()
		default:
			in.ok = false
		}
	})
	return p
}

// object calls field for each field, behind its colon.
func (in *input) object(field func(name []byte)) {
	if in.take('{'); in.skip('}') {
		return
	}
	for in.ok {
		name := in.text()
		in.take(':')
		field(name)
		if !in.skip(',') {
			break
		}
	}
	in.take('}')
}

func (in *input) array(element func()) {
	if in.take('['); in.skip(']') {
		return
	}
	for in.ok {
		element()
		if !in.skip(',') {
			break
		}
	}
	in.take(']')
}

func (in *input) nodes(nodes *[]int) {
	*nodes = []int{}
	in.array(func() { *nodes = append(*nodes, int(in.number())) })
}

// setting reads a number, or true.
func (in *input) setting() any {
	if rest, isOn := bytes.CutPrefix(in.rest, []byte("true")); isOn {
		in.rest = rest
		return true
	}
	return float64(in.number())
}

func (in *input) truth() bool {
	if rest, isFalse := bytes.CutPrefix(in.rest, []byte("false")); isFalse {
		in.rest = rest
		return false
	}
	return in.setting() == true
}

func (in *input) skip(byte byte) bool {
	isThere := len(in.rest) > 0 && in.rest[0] == byte
	if isThere {
		in.rest = in.rest[1:]
	}
	return isThere
}

func (in *input) take(byte byte) { in.ok = in.skip(byte) && in.ok }

// text returns the inside of a text without escapes.
func (in *input) text() []byte {
	in.take('"')
	end := bytes.IndexByte(in.rest, '"')
	if end < 0 || bytes.IndexByte(in.rest[:end], '\\') >= 0 {
		in.ok = false
		return nil
	}
	text := in.rest[:end]
	in.rest = in.rest[end+1:]
	return text
}

func (in *input) base64() []byte {
	text := in.text()
	value, err := base64.StdEncoding.AppendDecode(make([]byte, 0, len(text)/4*3), text)
	in.ok = in.ok && err == nil
	return value
}

func (in *input) base64OrNull() []byte {
	if rest, isNull := bytes.CutPrefix(in.rest, []byte("null")); isNull {
		in.rest = rest
		return nil
	}
	return in.base64()
}

// number reads an integer of at most 16 digits.
func (in *input) number() int64 {
	value, digits := int64(0), 0
	for digits < len(in.rest) && digits < 17 && in.rest[digits] >= '0' && in.rest[digits] <= '9' {
		value = value*10 + int64(in.rest[digits]-'0')
		digits++
	}
	in.ok = in.ok && digits > 0 && digits < 17
	in.rest = in.rest[digits:]
	return value
}
