// The Go kit's package protocol at commit 8fab931. Never edit this file.

package api

import (
	"io"

	. "kraftbed/kit/protocol"
)

var _ func(from io.Reader, to io.Writer, out *Output, answer func(*Message)) error = Serve

var _ func(_ *Output, kind string) *Output = (*Output).Begin
var _ func(_ *Output, name string) *Output = (*Output).BeginArray
var _ func(_ *Output, epoch uint64, checksum uint32) = (*Output).BeginEntry
var _ func(*Output) *Output = (*Output).BeginObject
var _ func(*Output) = (*Output).BeginStep
var _ func(_ *Output, name string, value bool) *Output = (*Output).Bool
var _ func(_ *Output, name string, value []byte) *Output = (*Output).Bytes
var _ func(*Output) = (*Output).End
var _ func(*Output) *Output = (*Output).EndArray
var _ func(_ *Output, name string, value any) *Output = (*Output).JSON
var _ func(_ *Output, name string) *Output = (*Output).Key
var _ func(_ *Output, name string, id int) *Output = (*Output).Node
var _ func(_ *Output, name string, value uint64) *Output = (*Output).Number
var _ func(_ *Output, offset uint64, value []byte) = (*Output).Record
var _ func(_ *Output, reason string) = (*Output).Refuse
var _ func(_, from *Output) = (*Output).Take
var _ func(_ *Output, line []byte) = (*Output).TakeLine
var _ func(_ *Output, name, value string) *Output = (*Output).Text
var _ func(_ *Output, value any) *Output = (*Output).Value
var _ func(_ Settings, name string) bool = Settings.IsOn
var _ func(_ Settings, name string, otherwise uint64) uint64 = Settings.Number

var _ map[string]any = Settings{}

// A Message is only read. It may gain fields, because the protocol does.

var m Message
var _ = []*string{&m.Type, &m.Key}
var _ = []*int{&m.World, &m.Node, &m.Limit, &m.Member, &m.Source}
var _ = []*uint32{&m.OneIn, &m.MaxMs, &m.DiskFull}
var _ = []*uint64{&m.Seed, &m.Offset, &m.ID}
var _ = []*[]int{&m.Voters, &m.Observers}
var _ = []*[]byte{&m.Bytes, &m.Value, &m.From}
var _ *int64 = &m.Now
var _ *Settings = &m.Settings
var _ *map[string][]byte = &m.Files
var _ *[]TreeEntry = &m.Tree

// These conversions fail if a field is added, removed or changed.

var _ = (*struct {
	At    int
	Bytes []byte
})(new(Part))
var _ = (*struct {
	Path, Link string
	Directory  bool
	Length     int
	Parts      []Part
})(new(TreeEntry))
