// The feature Linux, as far as all platforms compile it. The files *_linux_amd64.go have its kernel.

package kit

import (
	"os"
	"slices"
	"strings"
)

// Linux puts the packages os, net, syscall and golang.org/x/sys/unix of each node on the simulator's disk and network.
// A node has its own root directory, which also holds each [File], and the address [Addr.Host]. Writes and syncs may
// fail; a node that has got such an error may end, and is started again. It needs Linux on x86-64.
const Linux Feature = "linux"

// prepareLinux adds the protocol's features to the answer to hello, and hides the machine's proxy and folders.
func prepareLinux(hello map[string]any) {
	features := slices.DeleteFunc(hello["features"].([]Feature), func(f Feature) bool { return f == Linux })
	hello["features"] = append(features, "resets", "unsynced_files")
	if err := checkPlatform(); err != nil {
		clear(hello)
		hello["type"], hello["code"], hello["text"] = "error", 10, "the adapter does not fit "+err.Error()
	}
	for _, name := range strings.Fields("HTTP_PROXY HTTPS_PROXY ALL_PROXY http_proxy https_proxy all_proxy") {
		os.Unsetenv(name)
	}
	for _, name := range []string{"HOME", "PWD", "TMPDIR"} {
		os.Setenv(name, "/")
	}
}

// Quietly runs a function without mutexes and scheduling points, as View is run. A logger needs it to format values
// whose methods lock, because log lines must not change a run. The function must not block.
func (n *Node) Quietly(run func()) {
	defer n.scheduler.SetPeeking(n.scheduler.IsPeeking())
	n.scheduler.SetPeeking(true)
	run()
}
