// A defect of calls that overlap or follow Shutdown.

package defects

import (
	"testing"
	"time"
)

// VerifyLeader selects between shutdownCh and the buffered verifyCh. Both are ready after Shutdown, and no goroutine
// reads verifyCh any more.
func TestBufferedCallOutlivesShutdown(t *testing.T) {
	run(t, options{voters: 3}, func(cl *cluster, a, _, _ *node) {
		cl.must(a.Shutdown().Error())

		for attempt := range 32 {
			returned := make(chan error, 1)
			go func() { returned <- a.VerifyLeader().Error() }()
			select {
			case <-returned:
			case <-time.After(patience):
				cl.Fatalf("call %d of VerifyLeader after Shutdown does not return within %v", attempt+1, patience)
			}
		}
	})
}
