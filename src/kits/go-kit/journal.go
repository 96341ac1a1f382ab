// A file of records that survives power losses, for adapters that need no format of their own.

package kit

import (
	"encoding/binary"
	"hash/crc32"
	"slices"
	"syscall"
)

// A Journal is a file that only grows. A restart finds its records up to some point, each whole, and all synced ones.
//
//	| CRC-32 of size and record: 4 bytes | size: 4 bytes | record |
type Journal struct {
	file File
	size int
}

const checksumBytes, headerBytes = 4, 8

// OpenJournal creates or recovers a journal, and returns its records. Call it once for each name.
func (n *Node) OpenJournal(name string) (*Journal, [][]byte) {
	j := &Journal{file: n.File(name)}
	content := j.file.ContentAtStart()
	var records [][]byte
	for record, isWhole := firstRecord(content); isWhole; record, isWhole = firstRecord(content[j.size:]) {
		records = append(records, record)
		j.size += headerBytes + len(record)
	}
	if len(content) == 0 {
		j.file.Write(0, nil)
	} else if j.size < len(content) {
		j.file.Truncate(j.size)
	}
	if n.disk.faults.hasFailedPages {
		// Only a new write lets a sync try those pages again.
		j.file.Write(0, content[:j.size])
	}
	// A killed process leaves writes that can be read and are not durable.
	j.file.Sync()
	n.SyncNames()
	return j, records
}

// Append returns when the record is durable. Without the feature [Entries], the description may be empty.
func (j *Journal) Append(record []byte, description Stored) {
	j.Write(record)
	j.Describe(description)
	j.Sync()
}

// Write, Describe and Sync are the parts of Append. Only Sync blocks.
func (j *Journal) Write(record []byte) {
	frame := append(make([]byte, headerBytes, headerBytes+len(record)), record...)
	binary.LittleEndian.PutUint32(frame[checksumBytes:], uint32(len(record)))
	binary.LittleEndian.PutUint32(frame, crc32.ChecksumIEEE(frame[checksumBytes:]))
	j.file.Write(j.size, frame)
	j.size += len(frame)
}

// TryWrite is a Write that can fail, with the feature [DiskErrors]. It then writes nothing.
func (j *Journal) TryWrite(record []byte) error {
	if j.file.failsWrite() {
		return syscall.EIO
	}
	if j.size+headerBytes+len(record) > wholeBlocks(j.size) && j.file.lacksSpace() {
		return syscall.ENOSPC
	}
	j.Write(record)
	return nil
}

func (j *Journal) Describe(description Stored) { j.file.Describe(description) }
func (j *Journal) Sync()                       { j.file.Sync() }

func firstRecord(content []byte) (record []byte, isWhole bool) {
	if len(content) < headerBytes {
		return nil, false
	}
	end := headerBytes + int(binary.LittleEndian.Uint32(content[checksumBytes:]))
	if end > len(content) || binary.LittleEndian.Uint32(content) != crc32.ChecksumIEEE(content[checksumBytes:end]) {
		return nil, false
	}
	return slices.Clip(content[headerBytes:end]), true
}
