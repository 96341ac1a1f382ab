// Reports of goroutines that panic, and stacks as text.

package kit

import (
	"fmt"
	"path"
	"runtime"
	"slices"
	"strings"

	"kraftbed/kit/protocol"
)

// Crash ends the node as os.Exit does, with a reason for the report. It suits the fatal level of a logger.
func (n *Node) Crash(reason string) { n.scheduler.Crash(reason) }

func (n *Node) reportCrash(cause any) {
	text := fmt.Sprintf("%v, in %s", cause, callers(8))
	n.end("crashed").Text("text", text).End()
}

// callers names the innermost functions of the running goroutine.
func callers(count int) string {
	stack := make([]uintptr, 64)
	return describeStack(stack[:runtime.Callers(0, stack)], count)
}

// ownCallers also leaves out Go's standard library.
func ownCallers(count int) string {
	stack := make([]uintptr, 64)
	isOther := func(frame runtime.Frame) bool { return !protocol.IsOwn(frame) }
	return protocol.DescribeFrames(slices.DeleteFunc(framesOf(stack[:runtime.Callers(0, stack)]), isOther), count)
}

// describeStack leaves out addresses, which would differ in a replay.
func describeStack(stack []uintptr, count int) string {
	return protocol.DescribeFrames(slices.DeleteFunc(framesOf(stack), isOfKit), count)
}

// framesOf leaves out the frames of Go's runtime and locks.
func framesOf(stack []uintptr) (kept []runtime.Frame) {
	frames := runtime.CallersFrames(stack)
	for hasMore := len(stack) > 0; hasMore; {
		var frame runtime.Frame
		frame, hasMore = frames.Next()
		switch inPackage, _, _ := strings.Cut(frame.Function, "."); inPackage {
		case "runtime", "sync", "internal/sync":
		default:
			kept = append(kept, frame)
		}
	}
	return kept
}

// isOfKit goes by the folder, because a closure of the kit has the name of the function into which it was inlined.
func isOfKit(frame runtime.Frame) bool { return path.Dir(frame.File) == path.Dir(ownFile) }

var _, ownFile, _, _ = runtime.Caller(0)
