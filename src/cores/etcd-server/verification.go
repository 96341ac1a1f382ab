// etcd's own checks, which the variable ETCD_VERIFY turns on.
//
// One of them is too strict. A restarted member's database may be ahead of the entries that it has applied again. If it
// sends a snapshot then, the check panics on both sides, although both would skip those entries. So the checks are off
// in a member for as long as its database is ahead.

package main

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"os"

	"go.etcd.io/etcd/server/v3/verify"
	"go.uber.org/zap"

	"kraftbed/kit"
)

// With "all", etcd would also verify the files of a start that has failed. Shutdown verifies them instead.
const verifyVariable, verifyAssertions = "ETCD_VERIFY", "assert"

var filesAreSound = kit.Always("etcd's verification accepts the files after a shutdown")

func (s *store) verifyFiles() {
	err := verify.Verify(verify.Config{DataDir: dataFolder, Logger: s.etcd.GetLogger()})
	filesAreSound.Assert(err == nil, "%v", err)
}

// verifyAt runs in the goroutine that logs this message.
func (s *store) verifyAt(message string, fields []zap.Field) {
	switch message {
	case "starting etcd server":
		s.verifyFrom(consistentIndex(s.node.File(database).ContentAtStart()))
	case "applying snapshot":
		var content []byte
		snapshot := uint64(field(fields, "incoming-leader-snapshot-index").Integer)
		s.node.Quietly(func() { content, _ = os.ReadFile(snapFolder + "/" + snapshotFile(snapshot)) })
		if index := consistentIndex(content); index > snapshot {
			s.verifyFrom(index)
		}
	}
}

// verifyFrom turns the checks off until the member has applied this index.
func (s *store) verifyFrom(index uint64) {
	s.verifiedFrom = max(s.verifiedFrom, index)
	s.node.Setenv(verifyVariable, "")
	go func() {
		for s.etcd == nil || s.etcd.Server.AppliedIndex() < s.verifiedFrom {
			if !s.wait(s.running, s.node.ElectionTimeout()/8) {
				return
			}
		}
		s.node.Setenv(verifyVariable, verifyAssertions)
	}()
}

// consistentIndex is the last entry that a database has. In bbolt's pages, a value follows its key. Free pages have
// older values.
func consistentIndex(database []byte) (index uint64) {
	for _, behindKey := range bytes.Split(database, []byte("consistent_index"))[1:] {
		if len(behindKey) >= 8 {
			index = max(index, binary.BigEndian.Uint64(behindKey))
		}
	}
	return index
}

func snapshotFile(index uint64) string { return fmt.Sprintf("%016x.snap.db", index) }
