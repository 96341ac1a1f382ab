// Changes of the view under mutexes.

package main

import (
	"sync"
	"time"

	"kraftbed/kit"
)

// campaign saves halfway, under a mutex of the storage.
func campaign(p *probe) {
	var storage sync.Mutex
	p.view.Term++
	storage.Lock()
	p.SyncNames()
	storage.Unlock()
	p.File("vote").Write(0, nil)
	p.view.Role, p.view.Vote = kit.Candidate, p.ID
}

func underMutex(p *probe) {
	p.mu.Lock()
	defer p.mu.Unlock()
	campaign(p)
}

func underRWMutex(p *probe) {
	var mu sync.RWMutex
	mu.Lock()
	defer mu.Unlock()
	campaign(p)
}

func afterTryLock(p *probe) {
	if p.mu.TryLock() {
		defer p.mu.Unlock()
		campaign(p)
	}
}

func afterCondWait(p *probe) {
	changed := sync.NewCond(&p.mu)
	p.mu.Lock()
	defer p.mu.Unlock()
	go changed.Signal()
	changed.Wait()
	campaign(p)
}

func inLockedLoop(p *probe) {
	new(sync.Mutex).Lock()
	underMutex(p)
}

func neverUnlock(p *probe) {
	p.mu.Lock()
	p.view.Term++
	time.Sleep(time.Hour)
}

func leadBriefly(p *probe) {
	for _, view := range []kit.View{
		{Role: kit.Leader, Term: 1},
		{Role: kit.Leader, Term: 1, CommitIndex: 1},
		{Role: kit.Leader, Term: 2, CommitIndex: 1},
		{Role: kit.Follower, Term: 2, CommitIndex: 1, Leader: 1},
	} {
		p.mu.Lock()
		p.view = view
		p.mu.Unlock()
	}
}

func askLate(p *probe) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.view.Role, p.view.Leader = kit.Follower, 1
	go p.Send(1, nil, kit.Label{Kind: kit.VoteRequest, Term: 1})
	p.SyncNames()
}

func applyElsewhere(p *probe) {
	committed := make(chan uint64)
	go func() { p.Apply(<-committed, nil) }()
	p.mu.Lock()
	defer p.mu.Unlock()
	p.view.CommitIndex = 1
	committed <- 1
	p.SyncNames()
}

func deadlock(p *probe) {
	p.mu.Lock()
	defer p.mu.Unlock()
	make(chan int) <- 1
}
