package main

import (
	"encoding/binary"
	"hash/crc32"
	"math"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

// journal is the node's write-ahead log: one file of records, each of them what the core wants to be durable at one time. A
// snapshot begins a new file, which takes the place of the old one.
//
//	| length, 4 bytes | CRC-32C of the rest, 4 bytes | MsgStorageAppend with the hard state, a snapshot and entries |
//
// Etcd's own write-ahead log works on real files.
type journal struct {
	*raft.MemoryStorage
	// The members before the first entry.
	first  confState
	hard   struct{ term, vote, commit uint64 }
	length uint64
	out    *output
}

const (
	journalFile = "journal"
	nextFile    = "journal.next"
	headerBytes = 8
)

// openJournal reads the records up to the first damaged one, which a power loss has torn, and cuts the file there.
func openJournal(file []byte, first confState, out *output) *journal {
	j := &journal{MemoryStorage: raft.NewMemoryStorage(), first: first, out: out}
	for record := next(file); record != nil; record = next(file[j.length:]) {
		saved := &pb.Message{}
		check(unmarshal(record, saved))
		j.remember(saved)
		j.length += headerBytes + uint64(len(record))
	}
	j.describe(out.Begin("recovered"), j.everything())
	out.Begin("write").Text("file", journalFile).Number("at", 0).Bytes("bytes", nil).End()
	out.Begin("truncate").Text("file", journalFile).Number("length", j.length).End()
	// The records may be in the file only because the process, and not the machine, has stopped.
	out.Begin("sync").Text("file", journalFile).End()
	out.Begin("sync_names").End()
	return j
}

// next returns the record at the beginning of these bytes, or nil if there is no whole one.
func next(bytes []byte) []byte {
	if len(bytes) < headerBytes {
		return nil
	}
	length := int(binary.BigEndian.Uint32(bytes))
	if length == 0 || length > len(bytes)-headerBytes {
		return nil
	}
	record := bytes[headerBytes : headerBytes+length]
	if crc32.Checksum(record, castagnoli) != binary.BigEndian.Uint32(bytes[4:]) {
		return nil
	}
	return record
}

// save writes what the core wants to be durable.
func (j *journal) save(ready *raft.Ready) {
	before := j.hard
	if !raft.IsEmptyHardState(ready.HardState) {
		j.hard.term, j.hard.vote, j.hard.commit = get(ready.Term), get(ready.Vote), get(ready.Commit)
	}
	saved := j.record(ready.Entries)
	if !raft.IsEmptySnap(ready.Snapshot) {
		saved.Snapshot = pointer(ready.Snapshot)
		j.remember(saved)
		j.rewrite()
		return
	}
	if j.hard == before && len(ready.Entries) == 0 {
		return
	}
	j.remember(saved)
	j.length += j.write(journalFile, j.length, saved)
	if len(ready.Entries) > 0 || j.hard.term != before.term || j.hard.vote != before.vote {
		j.describe(j.out.Begin("stored").Text("file", journalFile), saved)
	}
}

// sync waits for the disk if the core asks for that.
func (j *journal) sync(ready *raft.Ready) {
	if !raft.IsEmptySnap(ready.Snapshot) {
		j.out.Begin("sync_names").End()
	} else if needsSync(ready) {
		j.out.Begin("sync").Text("file", journalFile).End()
	}
}

// rewrite replaces the file by one that begins with the snapshot. The caller syncs its name.
func (j *journal) rewrite() {
	all := j.everything()
	j.length = j.write(nextFile, 0, all)
	j.out.Begin("truncate").Text("file", nextFile).Number("length", j.length).End()
	j.out.Begin("sync").Text("file", nextFile).End()
	j.out.Begin("rename").Text("file", nextFile).Text("to", journalFile).End()
	j.describe(j.out.Begin("stored").Text("file", journalFile).Number("start", get(all.Snapshot.Metadata.Index)), all)
}

// write returns the length of the record.
func (j *journal) write(file string, at uint64, saved *pb.Message) uint64 {
	body, err := marshal(saved)
	check(err)
	record := binary.BigEndian.AppendUint32(make([]byte, 0, headerBytes+len(body)), uint32(len(body)))
	record = append(binary.BigEndian.AppendUint32(record, crc32.Checksum(body, castagnoli)), body...)
	j.out.Begin("write").Text("file", file).Number("at", at).Bytes("bytes", record).End()
	return uint64(len(record))
}

func (j *journal) record(entries []entry) *pb.Message {
	return &pb.Message{
		Type: set(pb.MsgStorageAppend), Term: set(j.hard.term), Vote: set(j.hard.vote), Commit: set(j.hard.commit),
		Entries: entries,
	}
}

// everything is one record with the snapshot and the entries after it.
func (j *journal) everything() *pb.Message {
	last, _ := j.LastIndex()
	all := j.record(j.afterSnapshot(last))
	if newest := j.snapshot(); !raft.IsEmptySnap(newest) {
		all.Snapshot = pointer(newest)
	}
	return all
}

// afterSnapshot returns the entries from there up to this index.
func (j *journal) afterSnapshot(last uint64) []entry {
	first := get(j.snapshot().Metadata.Index) + 1
	if first > last {
		return nil
	}
	entries, err := j.Entries(first, last+1, math.MaxUint64)
	check(err)
	return entries
}

// describe completes the output `stored` or `recovered` with the content of a record.
func (j *journal) describe(out *output, saved *pb.Message) {
	out.Number("epoch", get(saved.Term)).Node("vote", fromZero(get(saved.Vote)))
	if saved.Snapshot != nil {
		end, digest := get(saved.Snapshot.Metadata.Index), binary.BigEndian.Uint32(saved.Snapshot.Data)
		out.JSON("snapshot", map[string]any{"end": end, "epoch": get(saved.Snapshot.Metadata.Term), "digest": digest})
		out.Number("from", end)
	} else if len(saved.Entries) > 0 {
		out.Number("from", get(saved.Entries[0].Index)-1)
	}
	if len(saved.Entries) > 0 {
		out.BeginArray("entries")
		for _, e := range saved.Entries {
			out.BeginEntry(get(e.Term), crc32.ChecksumIEEE(valueOf(e)))
			if get(e.Type) != pb.EntryNormal {
				out.Value(j.membersAfter(get(e.Index)))
			}
			out.EndArray()
		}
		out.EndArray()
	}
	out.End()
}

func (j *journal) membersAfter(index uint64) members {
	_, state, _ := j.InitialState()
	all := membersOf(state.Voters, state.VotersOutgoing)
	for _, e := range j.afterSnapshot(index) {
		if changes := changesOf(e); changes != nil {
			all = all.after(changes)
		}
	}
	return all
}

func (j *journal) remember(saved *pb.Message) {
	j.hard.term, j.hard.vote, j.hard.commit = get(saved.Term), get(saved.Vote), get(saved.Commit)
	check(j.SetHardState(pass(&pb.HardState{Term: saved.Term, Vote: saved.Vote, Commit: saved.Commit})))
	if saved.Snapshot != nil {
		check(j.ApplySnapshot(pass(saved.Snapshot)))
	}
	check(j.Append(saved.Entries))
}

func (j *journal) snapshot() snapshot {
	newest, err := j.Snapshot()
	check(err)
	return newest
}

// InitialState adds the first members, which the simulator tells with every start, so that the log does not have to begin with them.
func (j *journal) InitialState() (hardState, confState, error) {
	hard, state, err := j.MemoryStorage.InitialState()
	if raft.IsEmptySnap(j.snapshot()) {
		state = j.first
	}
	return hard, state, err
}

// check ends the node: its core and its journal do not agree.
func check(err error) {
	if err != nil {
		panic(err)
	}
}

var castagnoli = crc32.MakeTable(crc32.Castagnoli)
