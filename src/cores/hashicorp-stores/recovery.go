// Creates or opens the stores, and reads all that they hold.

package main

import (
	"encoding/binary"
	"errors"
	"os"
	"path"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
	boltdb "github.com/hashicorp/raft-boltdb/v2"
	wal "github.com/hashicorp/raft-wal"
	"github.com/hashicorp/raft-wal/fs"
	"github.com/hashicorp/raft-wal/metadb"
	"github.com/hashicorp/raft-wal/segment"
	"kraftbed/kit"
)

const (
	logFolder, newLogFolder = "log", "log.new"
	snapshotFolder          = "snapshots" // FileSnapshotStore chooses this name.
	segmentSuffix           = ".wal"
)

func openStore(node *kit.Node, logger hclog.Logger) *store {
	s := &store{content: content{node: node, logs: map[uint64]raft.Log{}}, logger: logger}
	node.BeforeSync(s.beforeSync)
	var err error
	s.snapshotFiles, err = raft.NewFileSnapshotStoreWithLogger(".", snapshotsKept, logger)
	check(err)
	// The root is the application's, which must make the names of the stores' folders durable.
	node.File(".").Sync()
	if _, err := os.Stat(logFolder); err == nil {
		s.open(logFolder)
		s.apply(s.readLog())
		s.readSnapshots()
	}
	s.reportRecovered()
	return s
}

// create renames a complete folder, because bbolt's README says that a power loss can corrupt a database during its
// creation. So no bootstrap is torn here. A node that is to join gets no servers, and may have its folder already.
func (s *store) create(config *raft.Config, transport raft.Transport, first raft.Configuration) {
	if s.backend != nil {
		return
	}
	check(os.RemoveAll(newLogFolder))
	check(os.Mkdir(newLogFolder, 0o700))
	s.open(newLogFolder)
	if len(first.Servers) > 0 {
		check(raft.BootstrapCluster(config, s.backend, s.backend, s.snapshotFiles, transport, first))
	}
	created := s.readLog()
	check(s.Close())
	s.node.SyncNames()
	check(os.Rename(newLogFolder, logFolder))
	// Only from here on does a restart find the first entry.
	s.record(s.node.File(path.Join(logFolder, path.Base(s.database.Name()))), created)
	s.node.SyncNames()
	s.open(logFolder)
}

func (s *store) open(folder string) {
	var err error
	if s.node.IsOn(walSetting) {
		s.database = s.node.File(path.Join(folder, metadb.FileName))
		s.syncDatabase()
		s.backend, err = wal.Open(folder, wal.WithLogger(s.logger), wal.WithSegmentSize(s.node.Number(segmentSetting, 0)),
			wal.WithSegmentFiler(segments{segment.NewFiler(folder, fs.New()), s, s.backend != nil}))
	} else {
		s.database = s.node.File(path.Join(folder, "raft.db"))
		s.syncDatabase()
		s.backend, err = boltdb.New(boltdb.Options{Path: s.database.Name(), MsgpackUseNewTimeFormat: true})
	}
	check(err)
}

// readLog includes term and vote.
func (s *store) readLog() transaction {
	s.written = values{
		Term:      orZero(s.GetUint64([]byte(termKey))),
		VoteTerm:  orZero(s.GetUint64([]byte(voteTermKey))),
		Candidate: orZero(s.Get([]byte(candidateKey))),
	}
	found := transaction{Values: &s.written}
	for index, last := orZero(s.FirstIndex()), orZero(s.LastIndex()); 0 < index && index <= last; index++ {
		var entry raft.Log
		if err := s.GetLog(index, &entry); !errors.Is(err, raft.ErrLogNotFound) {
			check(err)
			found.Logs = append(found.Logs, &entry)
		}
	}
	return found
}

// readSnapshots skips a snapshot that cannot be opened, as the library does. With NoSnapshotRestoreOnStart, the library
// opens none, and assumes that the state machine has the newest one.
func (s *store) readSnapshots() {
	all, err := s.snapshotFiles.List()
	check(err)
	for i, listed := range all {
		s.syncFoundSnapshot(listed.ID)
		if meta, state, err := s.snapshotFiles.Open(listed.ID); err == nil {
			found := snapshot{Meta: *meta}
			check(binary.Read(state, binary.BigEndian, &found.State))
			check(state.Close())
			s.addSnapshot(found)
		} else if i == 0 && s.node.IsOn("no_restore_on_start") {
			check(errors.New("the newest snapshot cannot be opened"))
		}
	}
}

// orZero accepts a missing key, and no other error.
func orZero[Value any](value Value, err error) Value {
	if !errors.Is(err, boltdb.ErrKeyNotFound) {
		check(err)
	}
	return value
}
