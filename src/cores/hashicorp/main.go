// Command hashicorp runs github.com/hashicorp/raft, with its own NetworkTransport, under kraftbed's simulator.
// Build it with `go run kraftbed/kit/build -o core .`.
package main

import "kraftbed/kit"

const monotonicSetting = "monotonic_log"

func main() {
	core := declare("hashicorp")
	core.Features = append(core.Features, kit.DiskErrors)
	for _, name := range []string{monotonicSetting, liveBootstrapSetting, restoreCommittedSetting} {
		core.Settings[name] = kit.Switch()
	}
	core.Settings[paddingSetting], core.Deployed[paddingSetting] = kit.Range(0, paddingBytesMax), 0
	kit.Main(core, start)
}
