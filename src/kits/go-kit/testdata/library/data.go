// Random numbers, encodings and logs.

package main

import (
	"bytes"
	"compress/gzip"
	"crypto/ecdh"
	cryptorand "crypto/rand"
	"encoding/gob"
	"encoding/json"
	"hash/maphash"
	"io"
	"log"
	"log/slog"
	oldrand "math/rand"
	"math/rand/v2"
	"reflect"
	"strconv"
	"time"
	_ "unsafe" // For go:linkname.
)

var (
	oldGenerator = oldrand.New(oldrand.NewSource(time.Now().UnixNano()))
	pcg, chaCha  = rand.NewPCG(rand.Uint64(), 1), rand.NewChaCha8([32]byte{})
	drawnAtInit  = []any{rand.Int(), cryptorand.Text(), maphash.MakeSeed()}
)

//go:linkname fastRandom runtime.fastrand64
func fastRandom() uint64

func random(network) {
	drawn := fastRandom()
	result("runtime", drawn != fastRandom())
	choice("runtime", drawn)
	result("fixed seeds", oldrand.NewSource(1).Int63(), rand.NewPCG(1, 2).Uint64(), rand.NewChaCha8([32]byte{}).Uint64())
	choice("functions", oldrand.Perm(1000), rand.Perm(1000), cryptorand.Text())
	choice("package variables", oldGenerator.Int(), pcg.Uint64(), chaCha.Uint64(), drawnAtInit)
	choice("key", must(ecdh.X25519().GenerateKey(cryptorand.Reader)).Bytes())
	//lint:ignore SA1019 Older Rafts call it.
	for _, read := range []func([]byte) (int, error){oldrand.Read, oldGenerator.Read, chaCha.Read, cryptorand.Read} {
		part := make([]byte, 3)
		must(read(part))
		choice("Read", part)
	}
	first, second := maphash.MakeSeed(), maphash.MakeSeed()
	result("maphash", first != second)
	choice("maphash", maphash.Bytes(first, make([]byte, 1000)), maphash.Comparable(second, "text"))
}

type state struct {
	Votes   map[string]int
	Command any
	Earlier *state
}

type command struct{ Values []string }

func encodings(network) {
	gob.Register(command{})
	sent := state{map[string]int{}, command{[]string{"a"}}, &state{Command: 1}}
	for i := range 8000 {
		sent.Votes[strconv.Itoa(i)] = i
	}
	var buffer bytes.Buffer
	var fromGob, fromJSON state
	check(gob.NewEncoder(&buffer).Encode(sent))
	choice("gob", buffer.String())
	check(gob.NewDecoder(&buffer).Decode(&fromGob))
	result("gob", reflect.DeepEqual(sent, fromGob))

	packer := gzip.NewWriter(&buffer)
	check(json.NewEncoder(packer).Encode(sent))
	check(packer.Close())
	result("gzip", buffer.Len())
	check(json.Unmarshal(must(io.ReadAll(must(gzip.NewReader(&buffer)))), &fromJSON))
	result("json", reflect.DeepEqual(sent.Votes, fromJSON.Votes), fromJSON.Command)

	log.New(&buffer, "", log.LstdFlags|log.Lmicroseconds).Print(sent.Votes)
	slog.New(slog.NewJSONHandler(&buffer, nil)).Info("sent", "state", sent)
	choice("logs", buffer.String())
}
