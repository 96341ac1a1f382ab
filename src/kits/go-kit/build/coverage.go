// Lets -cover count the packages that the adapter lists, also if they are in another module.

package main

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

// withCountedPackages adds -coverpkg to -cover. Only the program knows its packages, so it is first built without.
func (t toolchain) withCountedPackages(arguments []string) ([]string, error) {
	hasPackages := slices.ContainsFunc(arguments, func(it string) bool { return flagName(it) == "coverpkg" })
	if hasPackages || !slices.ContainsFunc(arguments, func(it string) bool { return flagName(it) == "cover" }) {
		return arguments, nil
	}
	folder, err := os.MkdirTemp("", "kraftbed-plain")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(folder)
	program := filepath.Join(folder, "core")
	if err := t.build(append([]string{"-o", program}, withoutCoverAndOutput(arguments)...)); err != nil {
		return nil, err
	}
	packages, err := packagesOf(program)
	if err != nil {
		return nil, fmt.Errorf("cannot ask the adapter for its packages: %w; name them with -coverpkg=.,MODULE/... instead", err)
	}
	// A program writes its counters only if its main package has some.
	patterns := []string{"./..."}
	for _, path := range slices.DeleteFunc(packages, func(path string) bool { return path == "main" }) {
		patterns = append(patterns, path+"/...")
	}
	return append([]string{"-coverpkg=" + strings.Join(patterns, ",")}, arguments...), nil
}

func withoutCoverAndOutput(arguments []string) (kept []string) {
	for i := 0; i < len(arguments); i++ {
		switch name := flagName(arguments[i]); {
		case name != "o" && name != "cover" && name != "covermode":
			kept = append(kept, arguments[i])
		case name != "cover" && !strings.Contains(arguments[i], "="):
			i++
		}
	}
	return kept
}

// flagName is "" for an argument that is no flag.
func flagName(argument string) string {
	if !strings.HasPrefix(argument, "-") {
		return ""
	}
	name, _, _ := strings.Cut(strings.TrimLeft(argument, "-"), "=")
	return name
}

func packagesOf(program string) ([]string, error) {
	command := exec.Command(program)
	command.Stdin = strings.NewReader(`[{"type":"hello"}]` + "\n")
	line, err := command.Output()
	var answers [1]struct{ Packages []string }
	if err == nil {
		err = json.Unmarshal(line, &answers)
	}
	return answers[0].Packages, err
}
