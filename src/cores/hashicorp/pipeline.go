// The cures of pipelined appends. Both act only after an append of that pipeline has failed.

package main

import (
	"errors"
	"net"
	"runtime"
	"slices"

	"github.com/hashicorp/raft"
)

type pipeline struct {
	raft.AppendPipeline
	server        *server
	peer          raft.ServerID
	unconfirmed   []*raft.AppendEntriesResponse // The transport fills them in.
	hasReadFailed bool
}

func (t *transport) AppendEntriesPipeline(id raft.ServerID, to raft.ServerAddress) (raft.AppendPipeline, error) {
	inner, err := t.NetworkTransport.AppendEntriesPipeline(id, to)
	if err != nil {
		return nil, err
	}
	p := &pipeline{AppendPipeline: inner, server: t.server, peer: id}
	if t.server.node.IsOn(endFailedPipeline) || t.server.node.IsOn(dropUnansweredAppend) {
		(*field[net.Conn](inner, "conn", "conn")).(*dialed).pipeline = p
	}
	return p, nil
}

func (p *pipeline) AppendEntries(
	request *raft.AppendEntriesRequest, response *raft.AppendEntriesResponse,
) (raft.AppendFuture, error) {
	p.unconfirmed = slices.DeleteFunc(p.unconfirmed, func(r *raft.AppendEntriesResponse) bool { return r.Success })
	isRefused := len(p.unconfirmed) > 0 && p.unconfirmed[0].Term > 0
	if (isRefused || p.hasReadFailed) && p.server.node.IsOn(endFailedPipeline) {
		return nil, raft.ErrPipelineShutdown
	}
	if p.server.isSilenced() {
		return nil, errDiskHangs
	}
	p.unconfirmed = append(p.unconfirmed, response)
	p.server.noteCall(p.peer, &response.Success)
	return p.AppendPipeline.AppendEntries(request, response)
}

// onReadError may end the transport's goroutine before it hands the library an empty response. The library's next
// append then finds the pipeline closed.
func (p *pipeline) onReadError() {
	p.hasReadFailed = true
	if p.server.node.IsOn(dropUnansweredAppend) {
		check(p.Close())
		runtime.Goexit()
	}
}

// dialed is a connection that this node has opened.
type dialed struct {
	net.Conn
	pipeline *pipeline // nil unless a cure watches it.
}

func (d *dialed) Read(into []byte) (int, error) {
	count, err := d.Conn.Read(into)
	if err != nil && !errors.Is(err, net.ErrClosed) && d.pipeline != nil {
		d.pipeline.onReadError()
	}
	return count, err
}
