// Builds testdata/probe with the overlay, and plays the simulator for it.

package kit_test

import (
	"encoding/json"
	"fmt"
	"log"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func TestSeedAloneDecidesTheOrder(t *testing.T) {
	race := func(p *probe, seed int) string {
		p.start(0, seed)
		return p.act(0, "race").texts("log")
	}
	used := newProbe(t)
	first, second := race(used, 1), race(used, 2)
	if first == second {
		t.Error("two seeds give the same order")
	}
	expect(t, race(used, 1), first)
	expect(t, race(newProbe(t), 2), second)
}

func TestFailureEndsOnlyItsNodeAndNamesItsPlace(t *testing.T) {
	p := newProbe(t)
	for action, cause := range map[string]string{
		"panic": "on purpose", "fatal": "log.Fatal", "unlock": "unlock of unlocked mutex",
	} {
		p.start(0, 1)
		expect(t, p.act(0, action).texts("crashed"), cause, "main.(*probe).Append (main.go:")
	}
	p.start(0, 1)
	expect(t, p.act(0, "poll").texts("spins"), "while no time passes", "main.(*probe).Append (main.go:")
}

func TestStandardOutputBecomesLogLines(t *testing.T) {
	p := newProbe(t)
	expect(t, p.start(0, 1).texts("log"), "from init\n")
	expect(t, p.act(0, "print").texts("log"), "one line\nfrom an early logger\nwithout an end\n")
}

func TestCloseAndReflectSelectAreSchedulingPoints(t *testing.T) {
	p := newProbe(t)
	p.ask(0, "stall_tasks", object{"one_in": 1, "max_ms": 1000})
	expect(t, p.act(0, "close").texts("log"), "a goroutine stalls")
	expect(t, p.act(0, "select").texts("log"), "a goroutine stalls")
}

func TestCallIsNamedWithoutTheFeatureLabels(t *testing.T) {
	expect(t, newProbe(t).act(0, "call")[0].Kind, "Ping")
}

func TestDialWithoutListenerIsRefused(t *testing.T) {
	expect(t, newProbe(t).act(1, "write").texts("crashed"), "connection refused")
}

func TestAddressIsTheNodesIDByDefault(t *testing.T) {
	expect(t, newProbe(t).act(1, "address").texts("log"), "kit.Addr 1\n")
}

func TestKillFreesGoroutinesThatWaitForMutex(t *testing.T) {
	p := newProbe(t)
	before := p.act(1, "count").texts("log")
	for range 5 {
		p.act(0, "lock")
	}
	p.ask(0, "kill", object{})
	expect(t, p.act(1, "count").texts("log"), before)
}

func TestKillLosesNoWaiterOfAnotherNode(t *testing.T) {
	p := newProbe(t)
	p.act(1, "contend")
	p.act(0, "contend")
	p.ask(0, "kill", object{})
	p.now++
	expect(t, fmt.Sprint(p.ask(1, "tick", object{})), "append_ok")
}

func TestKillTakesGoroutinesOutOfSharedChannel(t *testing.T) {
	p := newProbe(t)
	for range 3 {
		p.act(0, "receive")
	}
	p.ask(0, "kill", object{})
	expect(t, p.act(1, "offer").texts("log"), "false")
}

func TestResumeEndsStallAtOnce(t *testing.T) {
	p := newProbe(t)
	p.ask(0, "stall_tasks", object{"one_in": 1, "max_ms": 1000})
	expect(t, p.act(0, "lock").texts("log"), "a goroutine stalls for", "main.go:")
	expect(t, fmt.Sprint(p.ask(0, "resume_tasks", object{})), "append_ok")
}

func TestConnectionSurvivesLostDoubledAndReorderedMessages(t *testing.T) {
	p, random := newProbe(t), rand.New(rand.NewPCG(1, 1))
	pending, read := append(p.act(1, "read"), p.act(0, "write")...), ""
	for ; p.now < 20_000; p.now += 250 {
		arriving := slices.Concat(pending, p.ask(0, "tick", object{}), p.ask(1, "tick", object{}))
		pending, read = nil, read+arriving.texts("log")
		for range arriving {
			if sent := arriving[random.IntN(len(arriving))]; sent.Type == "send" {
				message := object{"src": 1 - sent.Dest, "bytes": sent.Bytes}
				pending = append(pending, p.ask(sent.Dest, "message", message)...)
			}
		}
	}
	expect(t, read, "0123456789 <nil>")
}

func TestBuildWithoutOverlayNamesTheRightCommand(t *testing.T) {
	text, _ := exec.Command("go", "run", "-trimpath", "./testdata/probe").CombinedOutput()
	expect(t, string(text), "built without the kit's overlay", "go run kraftbed/kit/build")
}

var program, builds string

func TestMain(m *testing.M) {
	folder, err := os.MkdirTemp("", "probe")
	if err != nil {
		log.Fatal(err)
	}
	defer os.RemoveAll(folder)
	program, builds = build(folder, "probe"), folder
	m.Run()
}

func build(folder, name string) string {
	built := filepath.Join(folder, name)
	command := exec.Command("go", "run", "./build", "-trimpath", "-o", built, "./testdata/"+name)
	if text, err := command.CombinedOutput(); err != nil {
		log.Panicf("%s%v", text, err)
	}
	return built
}

// A probe is a process in which the nodes 0 and 1 have started.
type probe struct {
	*testing.T
	messages  *json.Encoder
	answers   *json.Decoder
	processID int
	now       int
	next      int      // Of the last answer.
	blocked   []string // The same.
}

type object map[string]any

type outputs []struct {
	Type, Text, Bytes, Role, Kind string
	Dest, Epoch                   int
	Durable                       bool
	Commit                        int `json:"high_watermark"`
}

func newProbe(t *testing.T) *probe { return startProgram(t, program) }

func startProgram(t *testing.T, program string, environment ...string) *probe {
	p, command := &probe{T: t}, exec.Command(program)
	command.Stderr, command.Env = t.Output(), append(os.Environ(), environment...)
	input, err := command.StdinPipe()
	p.check(err)
	output, err := command.StdoutPipe()
	p.check(err)
	p.check(command.Start())
	p.processID = command.Process.Pid
	t.Cleanup(func() {
		p.check(input.Close())
		p.check(command.Wait())
	})
	p.messages, p.answers = json.NewEncoder(input), json.NewDecoder(output)
	p.start(0, 0)
	p.start(1, 1)
	return p
}

func (p *probe) start(node, seed int) outputs {
	return p.ask(node, "start", object{"seed": seed, "settings": object{"log": true}})
}

func (p *probe) act(node int, action string) outputs {
	return p.ask(node, "append", object{"value": []byte(action)})
}

func (p *probe) ask(node int, kind string, message object) outputs {
	message["type"], message["node"], message["now"] = kind, node, p.now
	p.check(p.messages.Encode([]object{message}))
	var answers []struct {
		Outputs outputs
		Next    int
		Blocked []string
	}
	p.check(p.answers.Decode(&answers))
	p.next, p.blocked = answers[0].Next, answers[0].Blocked
	return answers[0].Outputs
}

func (p *probe) check(err error) {
	if err != nil {
		p.Fatal(err)
	}
}

func (all outputs) texts(kind string) string {
	var lines strings.Builder
	for _, output := range all {
		if output.Type == kind {
			lines.WriteString(output.Text + "\n")
		}
	}
	return lines.String()
}

func expect(t *testing.T, text string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if part == "" || !strings.Contains(text, part) {
			t.Errorf("found %q, expected it to have %q", text, part)
		}
	}
}
