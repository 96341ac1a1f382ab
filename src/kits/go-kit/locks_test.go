package kit_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

func TestChangeUnderMutexIsShownWhenComplete(t *testing.T) {
	actions := []string{"under a mutex", "under an RWMutex", "after TryLock", "after Cond.Wait", "in a locked loop"}
	for _, action := range actions {
		t.Run(action, func(t *testing.T) {
			p := newProbe(t)
			expectViews(t, p.act(0, action))
			expectViews(t, p.ask(0, "synced", object{}), "candidate@1 commit=0")
		})
	}
}

func TestMutexThatIsNeverUnlockedHidesNoView(t *testing.T) {
	expectViews(t, newProbe(t).act(0, "never unlock"), "unattached@1 commit=0")
}

func TestLeadershipBetweenTwoOutputsIsShown(t *testing.T) {
	p := newProbe(t)
	p.act(0, "under a mutex")
	p.ask(0, "synced", object{})
	expectViews(t, p.act(0, "lead briefly"), "leader@1 commit=1", "follower@2 commit=1")
}

func TestLostElectionIsShownBeforeLateVoteRequest(t *testing.T) {
	p := newProbe(t)
	p.act(0, "under a mutex")
	p.ask(0, "synced", object{})
	expectViews(t, p.act(0, "ask late"), "follower@1 commit=0")
}

func TestCommitUnderMutexIsShownBeforeItIsApplied(t *testing.T) {
	expectViews(t, newProbe(t).act(0, "apply elsewhere"), "unattached@0 commit=1", "applied")
}

func TestBlockedGoroutinesAreGroupedBehindTheHolder(t *testing.T) {
	for action, holder := range map[string]string{
		"deadlock": "1 goroutine blocked (chan send) in main.deadlock (locks.go:",
		"lock":     "1 goroutine that ended without unlocking the mutex from main.",
	} {
		p := newProbe(t)
		for _, action := range []string{"read", action, action, action} {
			p.act(0, action)
		}
		p.now = 5000
		if p.ask(0, "list_blocked", object{}); len(p.blocked) != 2 {
			t.Fatalf("expected two lines, found:\n%s", strings.Join(p.blocked, "\n"))
		}
		expect(t, p.blocked[0], holder)
		expect(t, p.blocked[1], "2 goroutines blocked (sync.Mutex.Lock) in main.")
	}
}

func expectViews(t *testing.T, all outputs, expected ...string) {
	t.Helper()
	var found []string
	for _, output := range all {
		switch output.Type {
		case "view":
			found = append(found, fmt.Sprintf("%s@%d commit=%d", output.Role, output.Epoch, output.Commit))
		case "applied":
			found = append(found, output.Type)
		}
	}
	if !slices.Equal(found, expected) {
		t.Errorf("found %q, expected %q", found, expected)
	}
}
