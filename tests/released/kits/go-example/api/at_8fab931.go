// The items that the Go kit has gained from commit 72ca10b to 8fab931. The folder server has the server example of
// 8fab931. Never edit either.

package api

import (
	"context"
	"iter"
	"net"

	. "kraftbed/kit"
)

const _ string = ProcessPerNode

var _ = []Feature{DiskErrors, Linux}
var _ = []Limit{"", AppendsInFlight, EntriesPerAppend}

var _ func(Limit, int) = DeclareLimit[int]
var _ func(Limit, string) = DeclareLimit[string]
var _ func(Core, func(*Node) (Store, error)) = MainStore[Store]
var _ func(address string) int = NodeAt
var _ func() Setting = On
var _ func() = UseTCPAddresses

var _ func(Addr) string = Addr.Host
var _ func(Addr) *net.TCPAddr = Addr.TCP
var _ func(File) string = File.Name
var _ func(_ *Journal, record []byte) error = (*Journal).TryWrite
var _ func(_ *Node, observe func(File)) = (*Node).BeforeSync
var _ func(_ *Node, reason string) = (*Node).Crash
var _ func(*Node) bool = (*Node).Joins
var _ func(_ *Node, run func()) = (*Node).Quietly

// These conversions fail if a field or a method is added, removed or changed.

var _ = (*interface {
	GetLocal(ctx context.Context, key string) ([]byte, error)
})(new(LocalReader))
var _ = (*interface {
	AddMember(ctx context.Context, id int) error
	RemoveMember(ctx context.Context, id int) error
})(new(MemberChanger))
var _ = (*interface {
	Put(ctx context.Context, key string, value []byte) error
	Get(ctx context.Context, key string) ([]byte, error)
	CompareAndSet(ctx context.Context, key string, from, value []byte) (found []byte, err error)
})(new(Store))
var _ = (*interface {
	Watch(ctx context.Context) (iter.Seq[Write], error)
})(new(Watcher))
var _ = (*struct {
	Key      string
	Value    []byte
	Revision uint64
})(new(Write))
