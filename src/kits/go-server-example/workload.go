// A workload for the server's operations on several keys.

package main

import (
	"bytes"
	"fmt"
	"strconv"

	"kraftbed/kit"
)

func init() {
	kit.UseWorkload(kit.Workload[client]{
		Connect: func(machine *kit.Node) (client, error) {
			return client{kit.Addr(machine.Voters[0]).Host() + ":7000", kit.Shared[[]*kit.Call](machine)}, nil
		},
		SetUp:      client.write,
		Operations: []kit.Operation[client]{{Name: "write_pair", Run: client.write}, {Name: "read_pair", Run: client.read}},
		Check:      client.read,
	})
}

var (
	isWhole = kit.Always("both keys of a pair have one value")
	isOlder = kit.Sometimes("a read lacks the last write that has begun")
)

type client struct {
	primary string
	writes  *[]*kit.Call // Of all clients. Each writes its position.
}

func (c client) write(call *kit.Call) error {
	value := fmt.Append(nil, len(*c.writes))
	*c.writes = append(*c.writes, call)
	call.Describef("%s", value)
	_, err := CallAt(call, c.primary, Request{Operation: PutAll, Entries: []Entry{{"left", value}, {"right", value}}})
	return err
}

func (c client) read(call *kit.Call) error {
	response, err := CallAt(call, c.primary, Request{Operation: GetAll, Entries: []Entry{{Key: "left"}, {Key: "right"}}})
	if err == nil {
		left, right := response.Entries[0].Value, response.Entries[1].Value
		call.Describef("finds %q and %q", left, right)
		write, err := strconv.Atoi(string(left))
		isWhole.Assert(err == nil && bytes.Equal(left, right), "%v after %v", call, (*c.writes)[write])
		isOlder.HappensIf(write < len(*c.writes)-1)
	}
	return err
}
