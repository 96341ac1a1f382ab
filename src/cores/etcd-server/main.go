// Command etcd-server runs whole etcd servers, with their own WAL, bbolt and HTTP transport, under kraftbed's simulator.
// Build it with `go run kraftbed/kit/build -o core .`, and for etcd 3.5 with `-tags etcd35`.
package main

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strings"

	"github.com/prometheus/client_golang/prometheus"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"go.etcd.io/etcd/api/v3/version"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/server/v3/embed"
	"go.etcd.io/etcd/server/v3/etcdserver/api/v3client"

	"kraftbed/kit"
)

// folderHash identifies etcd's sources if they come from a folder. kraftbed's build sets it.
var folderHash string

func main() {
	// Only the first server of a process would register metrics, and so have another schedule than in a replay.
	prometheus.DefaultRegisterer = prometheus.WrapRegistererWithPrefix("", nil)
	kit.UseWorkload(workload)
	kit.MainStore(kit.Core{
		Name: "etcd-server", Version: version.Version, SourceHash: folderHash,
		Packages: []string{"go.etcd.io"}, Settings: settings(), Deployed: deployed,
		ReportingCures: slices.Sorted(maps.Keys(cures)),
	}, start)
}

type store struct {
	node   *kit.Node
	etcd   *embed.Etcd
	client *clientv3.Client
	chores chores
	// It ends when the server begins to stop.
	running    context.Context
	endStreams context.CancelFunc

	databaseUsers     int      // Calls of useDatabase that have not returned.
	verifiedFrom      uint64   // The index from which etcd's own checks are on.
	acceptedSnapshots []string // The files of those that Raft has taken from a leader.
	installedSnapshot string
}

const dataFolder = "/data"

func start(node *kit.Node) (*store, error) {
	var members []string
	for _, id := range node.Voters {
		members = append(members, fmt.Sprintf("n%d=%s", id, peerURL(id)))
	}
	c := embed.NewConfig()
	c.Name, c.Dir, c.InitialCluster = fmt.Sprint("n", node.ID), dataFolder, strings.Join(members, ",")
	if node.Joins() {
		c.ClusterState = embed.ClusterStateFlagExisting
	}
	s := &store{node: node}
	s.running, s.endStreams = context.WithCancel(context.Background())
	setURLs(c, peerURL(node.ID), clientURL(node.ID))
	set(c, s.interceptors(), "GRPCAdditionalServerOptions")
	c.ElectionMs = uint(node.ElectionTimeout().Milliseconds())
	c.TickMs, c.ZapLoggerBuilder = c.ElectionMs/uint(node.Number("election_ticks", 5)), logTo(s)
	applySettings(c, node)
	node.Setenv(verifyVariable, verifyAssertions)
	if err := cureFiles(node); err != nil {
		return nil, err
	}
	etcd, err := embed.StartEtcd(c)
	if err != nil {
		return nil, err
	}
	s.etcd = etcd
	select {
	case <-etcd.Server.StopNotify():
		return nil, errors.New("etcd has stopped before it was ready")
	case <-etcd.Server.ReadyNotify():
	}
	s.client = v3client.New(etcd.Server)
	etcd.Server.GoAttach(s.keepDatabaseForItsUsers)
	s.startChores()
	return s, nil
}

func peerURL(id int) *url.URL   { return &url.URL{Scheme: "http", Host: kit.Addr(id).Host() + ":2380"} }
func clientURL(id int) *url.URL { return &url.URL{Scheme: "http", Host: kit.Addr(id).Host() + ":2379"} }

func (s *store) Leads() bool {
	leader := s.etcd.Server.Cluster().Member(s.etcd.Server.Leader())
	return leader != nil && leader.Name == s.etcd.Server.Cfg.Name
}

func (s *store) Put(ctx context.Context, key string, value []byte) error {
	_, err := s.client.Put(ctx, key, string(value))
	return err
}

func (s *store) Get(ctx context.Context, key string) ([]byte, error) {
	response, err := s.read(ctx, key)
	if err != nil {
		return nil, err
	}
	return valueOf(response.Kvs), nil
}

func (s *store) CompareAndSet(ctx context.Context, key string, from, value []byte) ([]byte, error) {
	hasFrom := clientv3.Compare(clientv3.Value(key), "=", string(from))
	if from == nil {
		hasFrom = clientv3.Compare(clientv3.Version(key), "=", 0)
	}
	get, put := clientv3.OpGet(key), clientv3.OpPut(key, string(value))
	response, err := s.client.Txn(ctx).If(hasFrom).Then(get, put).Else(get).Commit()
	if err != nil {
		return nil, err
	}
	return valueOf(response.Responses[0].GetResponseRange().Kvs), nil
}

func (s *store) Delete(ctx context.Context, key string) error {
	_, err := s.client.Delete(ctx, key)
	return err
}

func (s *store) read(ctx context.Context, key string, options ...clientv3.OpOption) (*clientv3.GetResponse, error) {
	return useDatabase(s, func() (*clientv3.GetResponse, error) { return s.client.Get(ctx, key, options...) })
}

func valueOf(found []*mvccpb.KeyValue) []byte {
	if len(found) == 0 {
		return nil
	}
	return found[0].Value
}
