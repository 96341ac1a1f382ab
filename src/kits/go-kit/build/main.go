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
type toolchain struct{ GOROOT, GOVERSION, GOMODCACHE, GOMOD string }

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
	values, err := exec.Command("go", "env", "-json", "GOROOT", "GOVERSION", "GOMODCACHE", "GOMOD").Output()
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
	replaced, err := t.sdkFiles(arguments)
	if err != nil {
		return fmt.Errorf("cannot replace the package %s: %w", assertPackage, err)
	}
	folder, err := os.MkdirTemp("", "kraftbed-overlay")
	if err != nil {
		return err
	}
	defer os.RemoveAll(folder)
	overlay, err := writeOverlay(folder, files, filepath.Join(root, "src"), replaced)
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

// rootForOverlay copies a toolchain that Go has downloaded.
func (t toolchain) rootForOverlay() (string, error) {
	if t.isInModuleCache(t.GOROOT) {
		return copyToCache(t.GOROOT)
	}
	return t.GOROOT, nil
}

// isInModuleCache is true where Go refuses overlays.
func (t toolchain) isInModuleCache(folder string) bool {
	below, err := filepath.Rel(t.GOMODCACHE, folder)
	return err == nil && filepath.IsLocal(below)
}

// copyToCache copies a module once, and returns the copy.
func copyToCache(module string) (string, error) {
	cache, err := os.UserCacheDir()
	if err != nil {
		return "", err
	}
	root := filepath.Join(cache, "kraftbed", filepath.Base(module))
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
	if err := os.CopyFS(partial, os.DirFS(module)); err != nil {
		return "", err
	}
	// Another build may have finished its copy first.
	if err := os.Rename(partial, root); err != nil && !errors.Is(err, os.ErrExist) {
		return "", err
	}
	return root, nil
}

// writeOverlay returns the argument of -overlay. The paths of files are below the library, and those of others absolute.
func writeOverlay(folder string, files map[string]string, library string, others map[string]string) (string, error) {
	copies, texts := map[string]string{}, map[string]string{}
	for file, text := range files {
		copied := filepath.Join(folder, strings.ReplaceAll(file, "/", "_"))
		copies[filepath.Join(library, file)], texts[copied] = copied, text
	}
	for file, text := range others {
		if copies[file] = ""; text != "" {
			copied := filepath.Join(folder, filepath.Base(file))
			copies[file], texts[copied] = copied, text
		}
	}
	for copied, text := range texts {
		if err := os.WriteFile(copied, []byte(text), 0o600); err != nil {
			return "", err
		}
	}
	index, err := json.Marshal(map[string]any{"Replace": copies})
	if err != nil {
		return "", err
	}
	overlay := filepath.Join(folder, "overlay.json")
	return overlay, os.WriteFile(overlay, index, 0o600)
}
