// Defects of VerifyLeader, which applications call before a read that must not be stale.

package defects

import (
	"testing"
	"testing/synctest"
	"time"
)

// verifyLeader needs as many confirmations as a majority of the voters has, but takes them from any server.
func TestVerifyCountsNonvoters(t *testing.T) {
	run(t, options{voters: 3, nonvoters: 1}, func(cl *cluster, a, b, c *node) {
		cl.elect(a)
		slowRequest := cl.hold(event{entries, c, cl.nodes[3]})
		defer slowRequest.release()
		cl.depose(a, b, c)
		c.commit("acknowledged")

		if a.VerifyLeader().Error() == nil {
			cl.Fatalf("a nonvoter confirms the replaced leader: a reads %q after c has committed %q",
				a.applied(), c.applied())
		}
	})
}

// notifyAll confirms all waiting calls of VerifyLeader, also those that began after the request was sent.
func TestVerifyCountsEarlierResponses(t *testing.T) {
	run(t, options{voters: 3}, func(cl *cluster, a, b, c *node) {
		cl.elect(a)
		slowResponse := cl.hold(event{heartbeat.response(), b, a})
		slowResponse.await()
		cl.depose(a, b, c)
		c.commit("acknowledged")
		verified := a.VerifyLeader()
		synctest.Wait()
		slowResponse.release()

		if verified.Error() == nil {
			cl.Fatalf("an old response confirms the replaced leader: a reads %q after c has committed %q",
				a.applied(), c.applied())
		}
	})
}

// A leader that steps down answers its calls of VerifyLeader, but its heartbeat goroutines keep them. leaderLoop takes
// their failure for one of its present term.
func TestOldVerifyDeposesLeader(t *testing.T) {
	run(t, options{voters: 3}, func(cl *cluster, a, b, _ *node) {
		cl.elect(a)
		slowHeartbeat := cl.hold(event{heartbeat, a, b})
		slowHeartbeat.await()
		cl.favourite.Store(a)
		cl.isolate(a)
		if a.VerifyLeader().Error() == nil {
			cl.Fatal("setup: a is cut off, and still confirms that it leads")
		}
		// The old heartbeats to c must end first, because an answer of c would complete the call.
		time.Sleep(patience)
		cl.heal()
		cl.elect(a)
		term := a.CurrentTerm()
		slowHeartbeat.release()

		if !a.leads() {
			cl.Fatalf("a steps down in term %d, because b has refused a heartbeat of an earlier term", term)
		}
	})
}

// verifyLeader registers a call only with the followers that the leader has at that moment.
func TestVerifyIgnoresNewVoters(t *testing.T) {
	run(t, options{voters: 3}, func(cl *cluster, a, b, c *node) {
		cl.elect(a)
		cl.must(a.RemoveServer(c.id, 0, 0).Error())
		time.Sleep(time.Second)
		d := cl.add("d", options{})
		d.start()
		cl.isolate(b)
		synctest.Wait()
		verification := a.VerifyLeader()
		synctest.Wait()
		cl.must(a.AddVoter(d.id, d.address(), 0, 0).Error())
		a.commit("1")

		returned := make(chan error, 1)
		go func() { returned <- verification.Error() }()
		if !eventually(func() bool { return len(returned) > 0 }) {
			cl.Fatalf("a is %v and commits with d, but its VerifyLeader does not return in %v", a.State(), patience)
		}
	})
}
