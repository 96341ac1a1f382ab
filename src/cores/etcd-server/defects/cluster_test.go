// Package defects shows defects of etcd with real servers, files and sockets, on Linux. Each test fails while etcd has
// its defect, and passes with the patch of its name in the folder fixes.
package defects

import (
	"context"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/server/v3/embed"
	"go.etcd.io/etcd/server/v3/etcdserver/api/v3client"
	"go.etcd.io/etcd/server/v3/storage/wal"
	"go.uber.org/zap"
	"go.uber.org/zap/zapcore"
	"go.uber.org/zap/zaptest/observer"
)

// etcd's defaults are 10,000 and 5,000 entries, and 64 MB.
const snapshotCount, catchUpEntries, segmentBytes = 50, 10, 64 << 10

const patience = 15 * time.Second

func init() { wal.SegmentSizeBytes = segmentBytes }

type member struct {
	*embed.Etcd
	t      *testing.T
	config *embed.Config
	client *clientv3.Client
	hooks  sync.Map // From a message of the log to a func().
}

// newCluster returns members that have not started. They use Unix sockets in a temporary folder.
func newCluster(t *testing.T, size int) (members []*member) {
	t.Chdir(t.TempDir())
	var peers []string
	for i := range size {
		c := embed.NewConfig()
		c.Name, c.Dir, c.EnableGRPCGateway = fmt.Sprint("m", i), t.TempDir(), false
		c.ListenPeerUrls = []url.URL{{Scheme: "unix", Host: fmt.Sprint("localhost:1", i)}}
		c.ListenClientUrls = []url.URL{{Scheme: "unix", Host: fmt.Sprint("localhost:2", i)}}
		c.AdvertisePeerUrls, c.AdvertiseClientUrls = c.ListenPeerUrls, c.ListenClientUrls
		c.SnapshotCount, c.SnapshotCatchUpEntries = snapshotCount, catchUpEntries
		members, peers = append(members, &member{t: t, config: c}), append(peers, c.Name+"="+c.ListenPeerUrls[0].String())
	}
	for _, m := range members {
		m.config.InitialCluster = strings.Join(peers, ",")
		t.Cleanup(m.stop)
	}
	return members
}

func startThree(t *testing.T) (leader, follower *member) {
	members := newCluster(t, 3)
	start(members...)
	at := slices.IndexFunc(members, func(m *member) bool { return m.Server.Leader() == m.Server.MemberID() })
	return members[at], members[(at+1)%3]
}

func start(members ...*member) {
	for _, m := range members {
		m.launch()
	}
	for _, m := range members {
		select {
		case <-m.Server.ReadyNotify():
			m.client = v3client.New(m.Server)
		case <-time.After(patience):
			m.t.Fatalf("DEFECT: the member does not become ready; it knows %d members", len(m.Server.Cluster().Members()))
		}
	}
}

func (m *member) launch() {
	core, lines := observer.New(zap.InfoLevel)
	logger := zap.New(core, zap.WithFatalHook(zapcore.WriteThenPanic), zap.Hooks(func(entry zapcore.Entry) error {
		if hook, isSet := m.hooks.LoadAndDelete(entry.Message); isSet {
			hook.(func())()
		}
		return nil
	}))
	defer func() {
		if cause := recover(); cause != nil {
			fatal := lines.Filter(func(line observer.LoggedEntry) bool { return line.Level >= zap.PanicLevel })
			for _, line := range fatal.All() {
				cause = fmt.Sprint(line.Message, ": ", line.ContextMap()["error"])
			}
			m.t.Fatalf("DEFECT: the member cannot start: %v", cause)
		}
	}()
	m.config.ZapLoggerBuilder = embed.NewZapLoggerBuilder(logger)
	etcd, err := embed.StartEtcd(m.config)
	if m.Etcd = etcd; err != nil {
		m.t.Fatalf("DEFECT: the member cannot start: %v", err)
	}
}

func (m *member) stop() {
	if m.Etcd != nil {
		m.Server.HardStop()
		m.Close()
		m.Etcd = nil
	}
}

// at runs the action once, in the goroutine that logs this message. The result says whether it has run.
func (m *member) at(message string, action func()) (hasRun func() bool) {
	done, finish := context.WithCancel(context.Background())
	m.hooks.Store(message, func() {
		action()
		finish()
	})
	return func() bool { return done.Err() != nil }
}

func (m *member) expect(message string) (isLogged func() bool) { return m.at(message, func() {}) }

// copyFiles returns a folder with the files that a kill at this moment would leave.
func (m *member) copyFiles() string {
	folder := m.t.TempDir()
	check(os.CopyFS(folder, os.DirFS(m.config.Dir)))
	return folder
}

func (m *member) restartIn(folder string) {
	m.stop()
	m.config.Dir = folder
	start(m)
}

func (m *member) path(below string) string { return filepath.Join(m.config.Dir, "member", below) }

func (m *member) put(value string) {
	_, err := m.client.Put(m.t.Context(), "key", value)
	check(err)
}

func (m *member) putUntil(isDone func() bool) {
	await(func() bool {
		m.put(strings.Repeat("x", 1000))
		return isDone()
	})
}

func (m *member) expectValue(value string) {
	response, err := m.client.Get(m.t.Context(), "key")
	check(err)
	if len(response.Kvs) == 0 || string(response.Kvs[0].Value) != value {
		m.t.Fatalf("DEFECT: the acknowledged value %q is lost", value)
	}
}

// leaveBehind drops the messages to a follower until that follower needs a snapshot.
func (m *member) leaveBehind(follower *member) {
	m.Server.CutPeer(follower.Server.MemberID())
	for range 2 * snapshotCount {
		m.put("missed")
	}
	m.Server.MendPeer(follower.Server.MemberID())
}

func await(isDone func() bool) {
	for deadline := time.Now().Add(patience); !isDone(); time.Sleep(time.Millisecond) {
		if time.Now().After(deadline) {
			panic("the test has not reached the state that it needs")
		}
	}
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}
