//go:build !etcd35

// The WAL's package has moved in etcd 3.6.

package main

import "go.etcd.io/etcd/server/v3/storage/wal"

var (
	walSegmentBytes                             = &wal.SegmentSizeBytes
	walSnapshots, openWAL, verifyWAL, repairWAL = wal.ValidSnapshotEntries, wal.Open, wal.Verify, wal.Repair
)
