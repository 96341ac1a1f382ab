// Descriptions of the files' content, for the feature Entries. The judge cannot read a Raft's own format.

package kit

import "hash/crc32"

// Stored describes a write, or all that a node has recovered. Parts that are nil have not changed.
type Stored struct {
	Vote     *Vote
	Log      *Log
	Snapshot *Snapshot
	// Compacted says that the file has no entries up to this index any more.
	Compacted uint64
}

// A Vote is the current term, and the node that has got the vote in it, or None.
type Vote struct {
	Term uint64
	For  int
}

// A Log replaces all entries behind the index After.
type Log struct {
	After   uint64
	Entries []Entry
}

type Entry struct {
	Term    uint64
	Value   []byte   // The client's value, or nil for an entry of the Raft's own.
	Members *Members // Set if the entry changes the voters.
}

// Recovered describes all that the node has found in its files. Call it once while the node starts, before any write.
func (n *Node) Recovered(content Stored) {
	if n.process.core.has(Entries) {
		content.write(n.out.Begin("recovered")).End()
	}
}

// Describe says what the last Write, Truncate or Rename has stored. Call it directly after that, before the sync.
// With the feature [Linux] it may come later, and describes all writes to the file so far. The change is durable when
// these are synced, and so are the names of the file and of the directories above it.
func (f File) Describe(change Stored) {
	if f.node.process.core.has(Entries) && change != (Stored{}) {
		change.write(f.node.out.Begin("stored").Text("file", f.name)).End()
	}
}

func (s Stored) write(o *output) *output {
	if s.Vote != nil {
		o.Number("epoch", s.Vote.Term).Node("vote", s.Vote.For)
	}
	if s.Snapshot != nil {
		o.Key("snapshot").BeginObject().Number("end", s.Snapshot.Index).Number("epoch", s.Snapshot.Term)
		o.Number("digest", uint64(s.Snapshot.Digest)).End()
	}
	if s.Compacted > 0 {
		o.Number("start", s.Compacted)
	}
	if s.Log != nil {
		o.Number("from", s.Log.After).BeginArray("entries")
		for _, entry := range s.Log.Entries {
			o.BeginEntry(entry.Term, crc32.ChecksumIEEE(entry.Value))
			if entry.Members != nil {
				entry.Members.write(o.BeginObject()).End()
			}
			o.EndArray()
		}
		o.EndArray()
	}
	return o
}
