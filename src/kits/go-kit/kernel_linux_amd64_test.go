// Compares the feature Linux with the real kernel, and plays the faults that the real one does not show on demand.

package kit_test

import (
	"fmt"
	"hash/crc32"
	"math/rand/v2"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"
)

const withLinux = "WITH_LINUX=1"

func TestSystemCallsGiveTheResultsOfLinuxAndReplay(t *testing.T) {
	t.Parallel()
	compareWithPlainGo(t, strings.Fields("files limits connections rpc http sockets machine flags vectors"), withLinux)
}

func TestNodeSeesOnlyTheTreeOfItsStart(t *testing.T) {
	p := startProgram(t, library(), withLinux)
	p.ask(0, "start", object{"settings": object{"log": true}, "tree": []object{
		{"path": "d", "directory": true},
		{"path": "d/f", "length": 4, "parts": []object{{"at": 1, "bytes": []byte("ab")}}},
		{"path": "g", "link": "d/f"},
	}})
	file := fmt.Sprint("false 4 ", crc32.ChecksumIEEE([]byte("\x00ab\x00")))
	expectLines(t, "the tree", strings.Split(p.act(0, "list").texts("log"), "\n"),
		[]string{"result /: true 0 0", "result /d: true 0 0", "result /d/f: " + file, "result /g: " + file, ""})
}

func TestNodeKnowsWhatNoSyncHasCovered(t *testing.T) {
	p := startProgram(t, library(), withLinux)
	p.ask(0, "start", object{"settings": object{"log": true}, "tree": []object{
		{"path": "log", "length": 600, "unsynced_name": true, "unsynced_from": 512},
	}})
	for _, step := range []struct{ action, answer, unsynced string }{
		{"sync_root", "sync_failed", "true false true"},
		{"store", "synced", "true false false"},
		{"sync_root", "synced", "false false false"},
	} {
		p.act(0, step.action)
		p.ask(0, step.answer, object{})
		expect(t, p.act(0, "unsynced").texts("log"), step.unsynced)
	}
}

func TestDiskErrorsReachTheProgram(t *testing.T) {
	p := startProgram(t, library(), withLinux)
	expect(t, p.act(0, "store").texts("log"), "write: 3000 <nil>")
	expect(t, p.ask(0, "sync_failed", object{}).texts("log"), "sync log: input/output error")
	p.ask(0, "disk_full", object{"one_in": 1})
	expect(t, fmt.Sprint(p.act(0, "store")), "write_failed", "write: 1096 write log: no space left on device")
	p.ask(0, "disk_ok", object{})
	p.ask(0, "fail_write", object{})
	expect(t, fmt.Sprint(p.act(0, "store")), "write_failed", "write: 0 write log: input/output error")
	expect(t, p.act(0, "store").texts("log"), "write: 3000 <nil>")
}

func TestMappingIsReadOnlyAndEndsWithItsNode(t *testing.T) {
	p := startProgram(t, library(), withLinux)
	isMapped := func() bool {
		mappings, err := os.ReadFile(fmt.Sprintf("/proc/%d/maps", p.processID))
		p.check(err)
		return strings.Contains(string(mappings), "memfd")
	}
	expect(t, p.act(0, "map").texts("crashed"), "invalid memory address", "main.writeToMapping")
	before := isMapped()
	p.ask(0, "kill", object{})
	expect(t, fmt.Sprint(before, isMapped()), "true false")
}

func TestUnknownSystemCallLeavesTheRunUndecided(t *testing.T) {
	command := exec.Command(library())
	command.Dir, command.Env = t.TempDir(), append(os.Environ(), withLinux)
	command.Stdin = strings.NewReader(`[{"type":"start"},{"type":"append","value":"c3ltbGluaw=="}]`)
	text, err := command.CombinedOutput()
	expect(t, fmt.Sprint(string(text), err),
		"node 0: the system call 266 (syscall.symlinkat) is not simulated", "from os.Symlink (", "exit status 75")
}

func TestNodeHasItsOwnNamesInterfacesAndDefaultTransport(t *testing.T) {
	p := startProgram(t, library(), withLinux)
	for node := range 2 {
		expect(t, fmt.Sprint(p.act(node, "default_client")), "result get: 200 OK")
	}
	expectLines(t, "node 1", strings.Split(p.act(1, "names").texts("log"), "\n"), []string{
		"result addresses: [127.0.0.1/8 192.0.2.1/24]", "result interface: 2 [192.0.2.1/24]",
		"result host: [192.0.2.0] [node0.] node0.", "result unknown: [true true true true true true]", "",
	})
}

func TestDirectoryTmpIsDurableAndOnlyThereWhenNamed(t *testing.T) {
	p := startProgram(t, library(), withLinux)
	expect(t, p.act(0, "list").texts("log"), "result /: true 0 0\n")
	made := p.act(0, "scratch")
	if !made[0].Durable || made[0].Type != "make_directory" || made[1].Durable {
		t.Errorf("found %v, expected a durable directory and a plain one", made)
	}
}

func TestZerosAreReservedAndLargeWritesTakeTime(t *testing.T) {
	p := startProgram(t, library(), withLinux)
	zeros := p.act(0, "zeros")
	expect(t, zeros.texts("log"), "result zeros: 268435457 [0 7]")
	if size := len(fmt.Sprint(zeros)); size > 100_000 {
		t.Errorf("found %d bytes of output, expected no zeros in it", size)
	}
	steps := 1
	for answer := p.act(0, "ones"); answer.texts("append_ok") == ""; steps++ {
		p.now = p.next
		answer = p.ask(0, "tick", object{})
	}
	expect(t, fmt.Sprint(steps, " steps"), "3 steps")
}

func TestRunBeginsAtItsStartDate(t *testing.T) {
	p := startProgram(t, library(), withLinux)
	expect(t, p.act(0, "date").texts("log"), "2020-01-01")
	p.ask(0, "start", object{"settings": object{"log": true, "start_date": 20270304}})
	expect(t, p.act(0, "date").texts("log"), "2027-03-04")
}

func TestPeerOfKilledProcessUsuallyReadsTheEnd(t *testing.T) {
	p, endings := startProgram(t, library(), withLinux), map[string]int{}
	for seed := range 20 {
		p.start(0, seed)
		p.start(1, seed)
		p.exchange(append(p.act(1, "serve"), p.act(0, "greet")...))
		p.ask(0, "kill", object{})
		_, ending, _ := strings.Cut(p.ask(1, "reset", object{"src": 0, "killed": true}).texts("log"), "served: 5 ")
		endings[ending[strings.LastIndex(ending, ":")+1:]]++
		p.now = 0
	}
	if ends, resets := endings["<nil>\n"], endings[" connection reset by peer\n"]; ends <= resets || ends+resets != 20 ||
		resets == 0 {
		t.Errorf("found %v, expected mostly the end of the stream, and some resets", endings)
	}
}

func TestSocketSurvivesBadNetworkAndLearnsThatItsPeerIsGone(t *testing.T) {
	for _, end := range []struct {
		message, cause string
		node           int
	}{
		{"reset", "connection reset by peer", 1},
		{"start", "connection reset by peer", 0},
		{"kill", "connection timed out", 0},
	} {
		p := startProgram(t, library(), withLinux)
		if early := p.exchange(append(p.act(1, "serve"), p.act(0, "call")...)); early != "" {
			t.Errorf("found %q, expected an open connection", early)
		}
		expect(t, p.exchange(p.ask(end.node, end.message, object{"src": 0})), "served: 600000 ", end.cause)
	}
}

// exchange plays 20 seconds of a network that loses, doubles and reorders messages, and returns the log.
func (p *probe) exchange(pending outputs) (lines string) {
	random := rand.New(rand.NewPCG(1, 1))
	for end := p.now + 20_000; p.now < end; p.now += 100 {
		arriving := slices.Concat(pending, p.ask(0, "tick", object{}), p.ask(1, "tick", object{}))
		pending, lines = nil, lines+arriving.texts("log")+arriving.texts("crashed")
		for _, sent := range arriving {
			switch fate := random.IntN(6); {
			case sent.Type != "send" || fate == 0:
			case fate == 1:
				pending = append(pending, sent, sent)
			default:
				message := object{"src": 1 - sent.Dest, "bytes": sent.Bytes}
				pending = append(pending, p.ask(sent.Dest, "message", message)...)
			}
		}
	}
	return lines
}
