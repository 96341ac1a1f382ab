//go:build !(linux && amd64)

// Other platforms have no kernel. Their adapters refuse the feature Linux before a node starts.

package kit

import (
	"fmt"
	"io"
	"os"
	"runtime"
)

type kernel struct{}

func (*kernel) boot(*Node) {}
func (*kernel) release()   {}

func directly(file *os.File) io.ReadWriter { return file }

func checkPlatform() error {
	return fmt.Errorf("%s/%s: the kit simulates os and net only on linux/amd64", runtime.GOOS, runtime.GOARCH)
}
