// Compares testdata/library under the kit with plain Go, and with its own replay.

package kit_test

import (
	"os/exec"
	"slices"
	"strings"
	"testing"
)

func TestStandardLibraryGivesPlainResultsAndReplays(t *testing.T) {
	t.Parallel()
	parts := strings.Fields(`maps addresses ranges collector timers contexts goroutines random encodings
		connections rpc http`)
	program := build(t.TempDir(), "library")
	arguments := append([]string{"run", "-trimpath", "./testdata/library"}, parts...)
	plain, err := exec.Command("go", arguments...).CombinedOutput()
	if err != nil {
		t.Fatalf("%s%v", plain, err)
	}
	fresh := startProgram(t, program).play(1, parts)
	expectLines(t, "plain Go", results(fresh), results(strings.Split(string(plain), "\n")))

	used, reversed := startProgram(t, program, "GOGC=20"), slices.Clone(parts)
	slices.Reverse(reversed)
	used.play(2, reversed)
	expectLines(t, "a fresh process", used.play(1, parts), fresh)
}

// play starts a node, runs each action to its end, and returns the log.
func (p *probe) play(seed int, actions []string) []string {
	var lines string
	p.now = 0
	p.start(0, seed)
	for _, action := range actions {
		all := p.act(0, action)
		for all.texts("append_ok") == "" {
			if p.now = p.next; p.now == 0 || p.now > 60_000 {
				p.Fatalf("%s does not end: %v", action, all)
			}
			all = append(all, p.ask(0, "tick", object{})...)
		}
		lines += all.texts("log")
	}
	return strings.Split(lines, "\n")
}

func results(lines []string) []string {
	return slices.DeleteFunc(slices.Clone(lines), func(line string) bool { return strings.HasPrefix(line, "choice ") })
}

func expectLines(t *testing.T, source string, found, expected []string) {
	t.Helper()
	if len(found) != len(expected) {
		t.Fatalf("found %q, but %s gives %q", found, source, expected)
	}
	for i := range found {
		if found[i] != expected[i] {
			t.Errorf("found %q, but %s gives %q", found[i], source, expected[i])
		}
	}
}
