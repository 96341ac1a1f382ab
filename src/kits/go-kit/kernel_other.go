//go:build !(linux && amd64)

// Other platforms have no kernel. Their adapters refuse the feature Linux before a node starts.

package kit

import (
	"fmt"
	"runtime"
)

type kernel struct{}

func (*kernel) boot(*Node) {}
func (*kernel) release()   {}

func checkPlatform() error {
	return fmt.Errorf("%s/%s: the kit simulates os and net only on linux/amd64", runtime.GOOS, runtime.GOARCH)
}
