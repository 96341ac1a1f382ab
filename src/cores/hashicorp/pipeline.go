// The cures of pipelined appends. Both act only after an append of that pipeline has failed.

package main

import (
	"errors"
	"net"
	"runtime"
	"slices"
	"time"

	"github.com/hashicorp/raft"
)

type pipeline struct {
	raft.AppendPipeline
	server *server
	peer   raft.ServerID
	open   []pipelinedCall // From the first one without a success on.
}

type pipelinedCall struct {
	call
	response *raft.AppendEntriesResponse // The transport fills it in.
}

func (t *transport) AppendEntriesPipeline(id raft.ServerID, to raft.ServerAddress) (raft.AppendPipeline, error) {
	if err := t.server.reach(id, to); err != nil {
		return nil, err
	}
	inner, err := t.NetworkTransport.AppendEntriesPipeline(id, to)
	if err != nil {
		return nil, err
	}
	p := &pipeline{AppendPipeline: inner, server: t.server, peer: id}
	t.server.pipelines = append(t.server.pipelines, p)
	if t.server.node.IsOn(dropUnansweredAppend.name) {
		(*field[net.Conn](inner, "conn", "conn")).(*dialed).pipeline = p
	}
	return p, nil
}

func (p *pipeline) AppendEntries(
	request *raft.AppendEntriesRequest, response *raft.AppendEntriesResponse,
) (raft.AppendFuture, error) {
	s := p.server
	if p.isJammed() && s.store.cures(endFailedPipeline, "block for ever in its pipeline to node %s", p.peer) {
		return nil, raft.ErrPipelineShutdown
	}
	if s.isSilenced() {
		return nil, errDiskHangs
	}
	p.open = append(p.open, pipelinedCall{s.beginAppend(p.peer, request), response})
	return p.AppendPipeline.AppendEntries(request, response)
}

func (p *pipeline) Close() error {
	err := p.AppendPipeline.Close()
	p.collectAnswers()
	p.server.pipelines = slices.DeleteFunc(p.server.pipelines, func(other *pipeline) bool { return other == p })
	return err
}

func (p *pipeline) collectAnswers() {
	for ; len(p.open) > 0 && p.open[0].response.Success; p.open = p.open[1:] {
		p.server.noteAnswer(p.open[0].call, time.Time{})
	}
}

// isJammed says whether the appends behind a refused one fill the transport: its two channels, and the goroutine
// between them. The library reads no further response after a refusal.
func (p *pipeline) isJammed() bool {
	p.collectAnswers()
	room := 2*cap(p.Consumer()) + 1
	return len(p.open) > room && p.open[0].response.Term > 0
}

// onReadError may end the transport's goroutine before it hands the library an empty response. The library's next
// append then finds the pipeline closed. While a majority answers, the false contact hardly moves the lease.
func (p *pipeline) onReadError() {
	s := p.server
	voters := s.voters()
	isRecent := func(a answer) bool { return time.Since(a.contact) < s.node.ElectionTimeout()*3/4 }
	if s.raft.State() == raft.Leader && slices.Contains(voters, nodeOf(p.peer)) && !s.hasMajority(voters, isRecent) &&
		s.store.cures(dropUnansweredAppend, "renew its lease with a failed append to node %s", p.peer) {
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
