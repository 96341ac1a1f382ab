// The server's file: a line of JSON for each entry, with a checksum.

package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"hash/crc32"
	"os"
	"path/filepath"
)

type Entry struct {
	Key   string
	Value []byte // Nil for a delete.
}

type Log struct {
	Entries []Entry
	file    *os.File
}

type record struct {
	Entry
	IsLast   bool // Of its append.
	Checksum uint32
}

// OpenLog copies the intact appends to a new file. The old one may end in a torn write, or in one that is not durable.
func OpenLog(folder string) (*Log, error) {
	name := filepath.Join(folder, "log")
	content, err := os.ReadFile(name)
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		return nil, err
	}
	var intact, begun []Entry
	for line := range bytes.Lines(content) {
		var r record
		if json.Unmarshal(line, &r) != nil || r.Checksum != r.checksum() {
			break
		}
		if begun = append(begun, r.Entry); r.IsLast {
			intact, begun = append(intact, begun...), nil
		}
	}
	l := &Log{}
	if l.file, err = os.Create(name + ".new"); err != nil {
		return nil, err
	}
	if err := l.Append(intact); err != nil {
		return nil, err
	}
	if err := os.Rename(name+".new", name); err != nil {
		return nil, err
	}
	directory, err := os.Open(folder)
	if err != nil {
		return nil, err
	}
	defer directory.Close()
	return l, directory.Sync()
}

// Append returns when the entries are durable. A crash leaves all of them, or none.
func (l *Log) Append(entries []Entry) error {
	var lines bytes.Buffer
	for i, entry := range entries {
		if err := json.NewEncoder(&lines).Encode(record{entry, i == len(entries)-1, entry.checksum()}); err != nil {
			return err
		}
	}
	if _, err := lines.WriteTo(l.file); err != nil {
		return err
	}
	l.Entries = append(l.Entries, entries...)
	return l.file.Sync()
}

func (e Entry) checksum() uint32 { return crc32.ChecksumIEEE(append([]byte(e.Key), e.Value...)) }
