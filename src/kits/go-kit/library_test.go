// Compares testdata/library under the kit with plain Go, and with its own replay.

package kit_test

import (
	"log"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
)

var library = sync.OnceValue(func() string { return build(builds, "library") })

var plainLibrary = sync.OnceValue(func() string {
	built := filepath.Join(builds, "plain")
	command := exec.Command("go", "build", "-trimpath", "-o", built, "./testdata/library")
	if text, err := command.CombinedOutput(); err != nil {
		log.Panicf("%s%v", text, err)
	}
	return built
})

func TestStandardLibraryGivesPlainResultsAndReplays(t *testing.T) {
	t.Parallel()
	parts := strings.Fields(`maps addresses ranges collector timers contexts goroutines random encodings
		connections rpc http`)
	compareWithPlainGo(t, parts)
}

func compareWithPlainGo(t *testing.T, parts []string, environment ...string) {
	command := exec.Command(plainLibrary(), parts...)
	command.Dir = t.TempDir()
	plain, err := command.CombinedOutput()
	if err != nil {
		t.Fatalf("%s%v", plain, err)
	}
	fresh := startProgram(t, library(), environment...).play(1, parts)
	expectLines(t, "plain Go", results(fresh), results(strings.Split(string(plain), "\n")))

	used, reversed := startProgram(t, library(), append(environment, "GOGC=20")...), slices.Clone(parts)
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
		for synced := 0; all.texts("append_ok") == ""; {
			if synced < strings.Count(all.texts("begin_sync"), "\n") {
				all, synced = append(all, p.ask(0, "synced", object{})...), synced+1
				continue
			}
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
	for i := range min(len(found), len(expected)) {
		if found[i] != expected[i] {
			before := strings.Join(found[max(0, i-10):i], "\n")
			t.Fatalf("found %q, but %s gives %q, after\n%s", found[i], source, expected[i], before)
		}
	}
	if len(found) != len(expected) {
		t.Fatalf("found %d lines, but %s gives %d", len(found), source, len(expected))
	}
}
