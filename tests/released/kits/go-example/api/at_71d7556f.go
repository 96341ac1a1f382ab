// The items that the Go kit and its package protocol have gained from commit 8fab931 to 71d7556f. Never edit this file.

package api

import (
	"context"

	. "kraftbed/kit"
	"kraftbed/kit/protocol"
)

const _ string = StartDate

var _ = []Feature{DetectsChangedBytes, DetectsLostTails}

var _ func(name string) Assertion = Always
var _ func(machine *Node) *int = Shared[int]
var _ func(name string) Event = Sometimes
var _ func(Workload[int]) = UseWorkload[int]

var _ func(_ Assertion, condition bool, format string, arguments ...any) bool = Assertion.Assert
var _ func(_ *Call, format string, arguments ...any) = (*Call).Describef
var _ func(*Call) string = (*Call).String
var _ func(_ Event, condition bool) = Event.HappensIf
var _ func(File) bool = File.HasUnsyncedName
var _ func(_ File, firstBytes int) bool = File.InheritsUnsynced
var _ func(_ *Node, name, value string) = (*Node).Setenv
var _ func(*protocol.Output) int = (*protocol.Output).Size

var _ context.Context = new(Call)
var _ *context.Context = &new(Call).Context

var _ *[]byte = &m.JSON
var _ *bool = &m.Killed
var _ *string = &m.Operation
var _ *uint64 = &m.TimeoutMs
var _ *[]protocol.Unsynced = &m.Unsynced

// These conversions fail if a field or a method is added, removed or changed.

var _ = (*interface{ Leads() bool })(new(Contender))
var _ = (*interface {
	Delete(ctx context.Context, key string) error
})(new(Deleter))
var _ = (*struct {
	Name   string
	Weight int
	Run    func(int, *Call) error
})(new(Operation[int]))
var _ = (*interface {
	SetUp(ctx context.Context) error
})(new(Preparer))
var _ = (*struct {
	Connect    func(machine *Node) (int, error)
	SetUp      func(int, *Call) error
	Operations []Operation[int]
	Check      func(int, *Call) error
})(new(Workload[int]))
var _ = (*struct {
	Name bool
	From *int
})(new(protocol.Unsynced))
