// Defects of terms, votes and leadership transfers.

package defects

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"
)

// persistVote writes LastVoteTerm and then LastVoteCand. After a crash in between, the candidate of an earlier term
// seems to have the vote of this term. requestVote grants such a "duplicate" before it compares the logs.
func TestTornVoteSkipsLogCheck(t *testing.T) {
	run(t, options{voters: 3}, func(cl *cluster, a, b, c *node) {
		// b votes for a in term 2, and misses the election of c in term 3.
		cl.lose(event{vote, a, c}, event{vote, c, b})
		cl.elect(a)
		cl.must(a.LeadershipTransferToServer(c.id, c.address()).Error())
		time.Sleep(time.Second)

		// a loses contact with c, and gets the pre-vote of the restarted b. Its vote request of term 4 is slow.
		cl.lose(event{from: a, to: c}, event{from: c, to: a})
		preVoteRequest, voteRequest := cl.hold(event{preVote, a, b}), cl.hold(event{vote, a, b})
		preVoteRequest.await()
		b.restart()
		preVoteRequest.release()
		voteRequest.await()
		c.commit("acknowledged")

		// b campaigns in term 4 too, and crashes before the last write of its own vote.
		cl.lose(event{from: a, to: c}, event{from: c, to: a}, event{kind: candidateWrite, from: b})
		c.LeadershipTransferToServer(b.id, b.address())
		b.restart()
		cl.isolate(c)
		voteRequest.release()

		if a.leads() {
			a.commit("later")
			cl.Fatalf("a is elected without an acknowledged command: c has applied %q, a has applied %q",
				c.applied(), a.applied())
		}
	})
}

// A heartbeat changes term and state on the transport's goroutine, while leaderLoop waits in its select.
// dispatchLogs then writes the next command with the term of the new leader.
func TestHeartbeatRacesMainLoop_LogsDiverge(t *testing.T) {
	run(t, options{voters: 3}, func(cl *cluster, a, b, c *node) {
		cl.elect(a)
		cl.depose(a, b, c)
		cl.must(c.VerifyLeader().Error()) // Sends heartbeats at once.
		synctest.Wait()
		a.propose("only at a")
		cl.heal()
		c.commit("everywhere")

		if !eventually(func() bool { return slices.Equal(a.applied(), c.applied()) }) {
			cl.Fatalf("the state machines diverge: a has applied %q, the leader %q", a.applied(), c.applied())
		}
	})
}

// A heartbeat makes a candidate a follower of a later term, while runCandidate waits in its select. That function
// then counts a vote of the old term.
func TestHeartbeatRacesMainLoop_TwoLeaders(t *testing.T) {
	run(t, options{voters: 3}, func(cl *cluster, a, b, c *node) {
		cl.elect(c)
		lateTransfer := cl.holdPastTimeout(event{timeoutNow, c, b})
		c.LeadershipTransferToServer(b.id, b.address())
		lateTransfer.await()

		// a campaigns in term 3, and b wins term 4. Of b's requests, only heartbeats reach a.
		cl.lose(event{vote.response(), b, a}, event{vote, b, a}, event{entries, b, a}, event{entries, a, b})
		lateVote := cl.hold(event{vote.response(), c, a})
		c.LeadershipTransferToServer(a.id, a.address())
		lateVote.await()
		lateTransfer.release()
		cl.must(b.VerifyLeader().Error()) // Sends heartbeats at once.
		synctest.Wait()
		lateVote.release()

		if a.leads() && b.leads() && a.CurrentTerm() == b.CurrentTerm() {
			cl.Fatalf("a and b both lead term %d", a.CurrentTerm())
		}
	})
}

// A heartbeat is compared with the term in memory while the main goroutine stores a later term.
func TestHeartbeatRacesMainLoop_TermFalls(t *testing.T) {
	run(t, options{voters: 3}, func(cl *cluster, a, b, c *node) {
		cl.isolate(c)
		lateHeartbeat := cl.hold(event{heartbeat, a, c})
		cl.elect(a)

		cl.lose(event{from: a, to: c}, event{entries, b, c})
		firstWrite := cl.hold(event{kind: termWrite, from: c})
		a.LeadershipTransferToServer(b.id, b.address())
		firstWrite.await()
		secondWrite := cl.hold(event{kind: termWrite, from: c})
		lateHeartbeat.release()
		firstWrite.release()
		before, _ := c.store.GetUint64([]byte(termWrite))
		secondWrite.release()

		if after, _ := c.store.GetUint64([]byte(termWrite)); after < before {
			cl.Fatalf("the stored term of c falls from %d to %d", before, after)
		}
	})
}

// leadershipTransfer sends on triggerDeferErrorCh without watching stopCh. If that channel is full when the
// replication ends, leadershipTransferInProgress stays set.
func TestTransferNeverEnds(t *testing.T) {
	run(t, options{voters: 3}, func(cl *cluster, a, b, _ *node) {
		cl.elect(a)
		slowRequest := cl.hold(event{entries, a, b})
		a.commit("first")
		for range 2 {
			a.LeadershipTransferToServer(b.id, b.address())
			time.Sleep(a.config.ElectionTimeout + time.Millisecond)
		}
		cl.lose(event{from: a})
		cl.favourite.Store(a)
		time.Sleep(2 * a.config.LeaderLeaseTimeout)
		slowRequest.release()
		cl.heal()
		cl.elect(a)
		time.Sleep(patience)

		if err := a.Apply([]byte("second"), 0).Error(); err != nil {
			cl.Fatalf("%v after its next election, a still refuses commands: %v", patience, err)
		}
	})
}

// appendEntries lets the target of a transfer stay a candidate, but records the sender as its leader. runCandidate never
// forgets a leader, so the node refuses all other candidates.
func TestCandidateKeepsOldLeader(t *testing.T) {
	run(t, options{voters: 3}, func(cl *cluster, a, b, c *node) {
		cl.elect(a)
		slowWrite := cl.hold(event{kind: termWrite, from: b})
		a.LeadershipTransferToServer(b.id, b.address())
		slowWrite.await()
		cl.must(a.VerifyLeader().Error()) // Sends heartbeats at once.
		synctest.Wait()
		cl.isolate(b)
		slowWrite.release()
		time.Sleep(patience)
		a.commit("not at b")
		cl.isolate(a)

		if !eventually(func() bool { return b.leads() || c.leads() }) {
			_, leader := b.LeaderWithID()
			cl.Fatalf("two of three voters are connected for %v and elect no leader: b is %v, and names the leader %q",
				patience, b.State(), leader)
		}
	})
}

// runFollower starts no election on a node that has no vote in its latest configuration, even if that is not
// committed. The other voter still needs the vote of this node, whose log is longer.
func TestDemotedLeaderBlocksElection(t *testing.T) {
	run(t, options{voters: 2, nonvoters: 1}, func(cl *cluster, a, b, _ *node) {
		cl.elect(a)
		cl.isolate(a)
		a.DemoteVoter(a.id, 0, 0)
		time.Sleep(patience)
		cl.heal()

		if !eventually(func() bool { return a.leads() || b.leads() }) {
			cl.Fatalf("all nodes are connected for %v and elect no leader: a is %v, b is %v",
				patience, a.State(), b.State())
		}
	})
}

// requestPreVote and requestVote refuse a candidate that is no voter in the receiver's configuration. Only a leader
// could bring that configuration up to date.
func TestNewVoterGetsNoVote(t *testing.T) {
	run(t, options{voters: 2, nonvoters: 1}, func(cl *cluster, a, b, c *node) {
		cl.elect(a)
		cl.isolate(b)
		cl.must(a.AddVoter(c.id, c.address(), 0, 0).Error())
		synctest.Wait()
		cl.isolate(a)

		if !eventually(func() bool { return b.leads() || c.leads() }) {
			cl.Fatalf("two of three voters are connected for %v and elect no leader", patience)
		}
	})
}
