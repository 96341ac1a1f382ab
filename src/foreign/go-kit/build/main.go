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
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// A toolchain has values of `go env`.
type toolchain struct{ GOROOT, GOVERSION, GOMODCACHE string }

func main() {
	if err := build(os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func build(arguments []string) error {
	var tools toolchain
	values, err := exec.Command("go", "env", "-json", "GOROOT", "GOVERSION", "GOMODCACHE").Output()
	if err == nil {
		err = json.Unmarshal(values, &tools)
	}
	if err != nil {
		return fmt.Errorf("go env: %w", err)
	}
	files, err := editedFiles(filepath.Join(tools.GOROOT, "src"))
	if err != nil {
		return fmt.Errorf("the kit does not fit %s: %w", tools.GOVERSION, err)
	}
	root, err := tools.rootForOverlay()
	if err != nil {
		return fmt.Errorf("cannot copy %s out of the module cache: %w", tools.GOVERSION, err)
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
	command.Stdout, command.Stderr = os.Stdout, os.Stderr
	if command.Run() != nil {
		return errors.New("go build has failed")
	}
	return nil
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
