// Package protocol reads the messages of kraftbed's simulator, and writes the answers. kraftbed's
// `kraftbed help protocol` describes both. An adapter without goroutines can use it without the rest of the kit.
package protocol

import (
	"bufio"
	"fmt"
	"io"
	"math"
)

// A Message has the fields of all types of messages.
type Message struct {
	Type              string
	World, Node       int
	Now               int64
	Seed, Offset      uint64
	Voters, Observers []int
	Settings          Settings
	Files             map[string][]byte
	Bytes, Value      []byte
	Key, Operation    string
	From              []byte
	Limit, Member     int
	Source            int    `json:"src"`
	ID                uint64 `json:"msg_id"`
	OneIn             uint32 `json:"one_in"`
	MaxMs             uint32 `json:"max_ms"`
	TimeoutMs         uint64 `json:"timeout_ms"`
	DiskFull          uint32 `json:"disk_full"`
	Killed            bool
	Tree              []TreeEntry
	Unsynced          []Unsynced `json:"-"` // One for each entry of Tree.
	JSON              []byte     `json:"-"` // The whole message, until the next line is read.
}

// A TreeEntry is a directory, a file, or a further name of the file at Link.
type TreeEntry struct {
	Path, Link string
	Directory  bool
	Length     int
	Parts      []Part // All other bytes are zeros.
}

// Unsynced says what no sync has covered of a TreeEntry.
type Unsynced struct {
	Name bool `json:"unsynced_name"`
	From *int `json:"unsynced_from"`
}

type Part struct {
	At    int
	Bytes []byte
}

// Settings has a float64 for each number, and true for each switch that is on.
type Settings map[string]any

func (s Settings) IsOn(name string) bool { return s[name] == true }

func (s Settings) Number(name string, otherwise uint64) uint64 {
	if number, isSet := s[name].(float64); isSet {
		return uint64(number)
	}
	return otherwise
}

// Serve answers each line of messages with a line, until the input ends. The function writes one answer to out. It may
// keep the fields of the message, but not the message.
func Serve(from io.Reader, to io.Writer, out *Output, answer func(*Message)) (err error) {
	lines := bufio.NewScanner(from)
	lines.Buffer(make([]byte, 1<<20), math.MaxInt)
	var messages []Message
	for lines.Scan() {
		if messages, err = readLine(lines.Bytes(), messages); err != nil {
			return fmt.Errorf("standard input has %.60q, expected a JSON array of messages: %w", lines.Bytes(), err)
		}
		out.line = append(out.line[:0], '[')
		for i := range messages {
			answer(&messages[i])
		}
		if _, err := to.Write(out.close("]\n").line); err != nil {
			return err
		}
	}
	return lines.Err()
}
