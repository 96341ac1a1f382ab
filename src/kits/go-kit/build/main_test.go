// A Go into which the overlay does not fit is refused in one line.

package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestGoWithoutAnAnchorIsRefused(t *testing.T) {
	installed, err := findToolchain()
	must(t, err)
	files, err := editedFiles(filepath.Join(installed.GOROOT, "src"))
	must(t, err)
	changed := toolchain{GOROOT: t.TempDir(), GOVERSION: "go1.99.0"}
	for file := range files {
		text, err := os.ReadFile(filepath.Join(installed.GOROOT, "src", file))
		if os.IsNotExist(err) {
			continue // The overlay adds this file.
		}
		must(t, err)
		copied := filepath.Join(changed.GOROOT, "src", file)
		must(t, os.MkdirAll(filepath.Dir(copied), 0o700))
		must(t, os.WriteFile(copied, []byte(strings.ReplaceAll(string(text), "runqput", "renamed")), 0o600))
	}

	const want = `the kit does not fit go1.99.0: runtime/proc.go has "func runqput(" 0 times, expected once; ` +
		"use Go 1.25, 1.26 or 1.27"
	if err := changed.build(nil); err == nil || err.Error() != want {
		t.Fatalf("got %v, want %s", err, want)
	}
}

func TestGoThatCannotCompileTheOverlayIsRefused(t *testing.T) {
	installed, err := findToolchain()
	must(t, err)
	defer func(original []edit) { edits = original }(edits)
	edits = append(edits, edit{mapsFolder + "map.go", "*Map) Used(", extendLine, "_, _ = removedFromGo, alsoRemoved"})

	err = installed.build([]string{"internal/runtime/maps"})
	if err == nil || !strings.HasPrefix(err.Error(), "the kit does not fit ") ||
		!strings.Contains(err.Error(), "undefined: removedFromGo") || strings.Contains(err.Error(), "\n") {
		t.Fatalf("got %v, want a refusal in one line with the compiler's first error", err)
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
