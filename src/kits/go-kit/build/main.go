// Command build is `go build` with an overlay that lets the kit schedule goroutines. In the folder of an adapter:
//
//	go run kraftbed/kit/build -o core .
//
// The overlay is a temporary folder with edited copies of some files of the installed Go, which stays as it is. The
// copies are the same in each build, so Go's build cache serves all builds but the first.
package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strings"
)

// A toolchain has values of `go env`.
type toolchain struct{ GOROOT, GOVERSION, GOMODCACHE string }

func main() {
	tools, err := findToolchain()
	var arguments []string
	if err == nil {
		arguments, err = tools.withCountedPackages(os.Args[1:])
	}
	if err == nil {
		err = tools.build(arguments)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func findToolchain() (tools toolchain, err error) {
	values, err := exec.Command("go", "env", "-json", "GOROOT", "GOVERSION", "GOMODCACHE").Output()
	if err == nil {
		err = json.Unmarshal(values, &tools)
	}
	if err != nil {
		return tools, fmt.Errorf("go env: %w", err)
	}
	return tools, nil
}

func (t toolchain) build(arguments []string) error {
	files, err := editedFiles(filepath.Join(t.GOROOT, "src"))
	if err != nil {
		return t.refusal(err.Error())
	}
	root, err := t.rootForOverlay()
	if err != nil {
		return fmt.Errorf("cannot copy %s out of the module cache: %w", t.GOVERSION, err)
	}
	folder, err := os.MkdirTemp("", "kraftbed-overlay")
	if err != nil {
		return err
	}
	defer os.RemoveAll(folder)
	overlay, err := writeOverlay(folder, files, filepath.Join(root, "src"))
	if err != nil {
		return err
	}
	arguments = append([]string{"build", "-overlay", overlay}, arguments...)
	command := exec.Command(filepath.Join(root, "bin", "go"), arguments...)
	command.Env = append(os.Environ(), "GOROOT="+root, "GOTOOLCHAIN=local")
	output, err := command.CombinedOutput()
	if cause, isInOverlay := errorInOverlay(string(output), files); err != nil && isInOverlay {
		return t.refusal(strings.TrimPrefix(cause, folder+string(filepath.Separator)))
	}
	os.Stderr.Write(output)
	if err != nil {
		return fmt.Errorf("go build: %w", err)
	}
	return nil
}

func (t toolchain) refusal(cause string) error {
	return fmt.Errorf("the kit does not fit %s: %s; use Go 1.25, 1.26 or 1.27", t.GOVERSION, cause)
}

// errorInOverlay returns the compiler's first error in an edited package. Go heads a package's errors with "# path".
func errorInOverlay(output string, files map[string]string) (line string, isFound bool) {
	for _, file := range slices.Sorted(maps.Keys(files)) {
		if _, lines, isFound := strings.Cut(output, "# "+path.Dir(file)+"\n"); isFound {
			line, _, _ = strings.Cut(lines, "\n")
			return line, true
		}
	}
	return "", false
}

// rootForOverlay copies a toolchain that Go has downloaded, once: Go refuses overlays below its module cache.
func (t toolchain) rootForOverlay() (string, error) {
	if below, err := filepath.Rel(t.GOMODCACHE, t.GOROOT); err != nil || !filepath.IsLocal(below) {
		return t.GOROOT, nil
	}
	cache, err := os.UserCacheDir()
	if err != nil {
		return "", err
	}
	root := filepath.Join(cache, "kraftbed", filepath.Base(t.GOROOT))
	if _, err := os.Stat(root); err == nil {
		return root, nil
	}
	if err := os.MkdirAll(filepath.Dir(root), 0o700); err != nil {
		return "", err
	}
	partial, err := os.MkdirTemp(filepath.Dir(root), "partial")
	if err != nil {
		return "", err
	}
	defer os.RemoveAll(partial)
	if err := os.CopyFS(partial, os.DirFS(t.GOROOT)); err != nil {
		return "", err
	}
	// Another build may have finished its copy first.
	if err := os.Rename(partial, root); err != nil && !errors.Is(err, os.ErrExist) {
		return "", err
	}
	return root, nil
}

// writeOverlay returns the argument of -overlay.
func writeOverlay(folder string, files map[string]string, library string) (string, error) {
	copies := map[string]string{}
	for file, text := range files {
		copied := filepath.Join(folder, strings.ReplaceAll(file, "/", "_"))
		if err := os.WriteFile(copied, []byte(text), 0o600); err != nil {
			return "", err
		}
		copies[filepath.Join(library, file)] = copied
	}
	index, err := json.Marshal(map[string]any{"Replace": copies})
	if err != nil {
		return "", err
	}
	overlay := filepath.Join(folder, "overlay.json")
	return overlay, os.WriteFile(overlay, index, 0o600)
}
