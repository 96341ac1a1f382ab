// Reports of goroutines that panic.

package kit

import (
	"fmt"
	"path"
	"runtime"
	"strings"
)

func (n *Node) reportCrash(cause any) {
	text := fmt.Sprintf("%v, in %s", cause, callers(8))
	n.end("crashed").Text("text", text).End()
}

// callers names the innermost functions of the running goroutine, without addresses, which would differ in a replay.
func callers(count int) string {
	addresses := make([]uintptr, 64)
	frames := runtime.CallersFrames(addresses[:runtime.Callers(0, addresses)])
	var names []string
	for hasMore := true; hasMore && len(names) < count; {
		var frame runtime.Frame
		frame, hasMore = frames.Next()
		switch inPackage, _, _ := strings.Cut(frame.Function, "."); inPackage {
		case "runtime", "sync", "internal/sync", "kraftbed/kit":
		default:
			function, file := path.Base(frame.Function), path.Base(frame.File)
			names = append(names, fmt.Sprintf("%s (%s:%d)", function, file, frame.Line))
		}
	}
	if names == nil {
		return "the kit"
	}
	return strings.Join(names, ", from ")
}
