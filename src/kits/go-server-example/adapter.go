// Command server connects the server of server.go to kraftbed. Build it with `go run kraftbed/kit/build -o core .`.
package main

import (
	"context"
	"iter"

	"kraftbed/kit"
)

func main() {
	kit.MainStore(kit.Core{Name: "go-server-example", Version: "1", Packages: []string{"main"}}, start)
}

type store struct{ server *Server }

func start(node *kit.Node) (store, error) {
	server, err := StartServer(Config{
		Folder:  "/",
		Address: kit.Addr(node.ID).Host() + ":7000",
		Primary: kit.Addr(node.Voters[0]).Host() + ":7000",
		Timeout: node.RequestTimeout(),
	})
	return store{server}, err
}

func (s store) Put(ctx context.Context, key string, value []byte) error {
	_, err := s.server.Call(ctx, Request{Operation: Put, Entry: Entry{key, value}})
	return err
}

func (s store) Get(ctx context.Context, key string) ([]byte, error) {
	response, err := s.server.Call(ctx, Request{Operation: Get, Entry: Entry{Key: key}})
	return response.Found, err
}

func (s store) CompareAndSet(ctx context.Context, key string, from, value []byte) ([]byte, error) {
	response, err := s.server.Call(ctx, Request{Operation: CompareAndSet, Entry: Entry{key, value}, From: from})
	return response.Found, err
}

// The methods below are optional. These lines make the compiler check their signatures.
var (
	_ kit.Contender   = store{}
	_ kit.Deleter     = store{}
	_ kit.LocalReader = store{}
	_ kit.Watcher     = store{}
)

func (s store) Leads() bool { return s.server.Address == s.server.Primary }

func (s store) Delete(ctx context.Context, key string) error {
	_, err := s.server.Call(ctx, Request{Operation: Delete, Entry: Entry{Key: key}})
	return err
}

func (s store) GetLocal(_ context.Context, key string) ([]byte, error) {
	return s.server.Local(key), nil
}

func (s store) Watch(ctx context.Context) (iter.Seq[kit.Write], error) {
	return func(yield func(kit.Write) bool) {
		for seen := 0; ctx.Err() == nil; {
			for _, entry := range s.server.Await(ctx, seen) {
				seen++
				if !yield(kit.Write{Key: entry.Key, Value: entry.Value, Revision: uint64(seen)}) {
					return
				}
			}
		}
	}, nil
}
