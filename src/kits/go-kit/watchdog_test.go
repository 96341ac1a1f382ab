// Steps that do not end.

package kit_test

import (
	"encoding/base64"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"
	"time"
)

func TestSpinningFailsByCPUTimeAlsoInStarvedAndSuspendedProcess(t *testing.T) {
	t.Parallel()
	text, state := endlessStep(t, "spin", func(process *os.Process) {
		suspend := func(duration time.Duration) {
			process.Signal(syscall.SIGSTOP)
			time.Sleep(duration)
			process.Signal(syscall.SIGCONT)
		}
		for range 30 {
			time.Sleep(20 * time.Millisecond)
			suspend(100 * time.Millisecond)
		}
		suspend(6 * time.Second)
	})
	expect(t, text, "goroutine spins", "block, in main.spin (main.go:", "from main.(*probe).Append (", "exit status 76")
	if used := state.UserTime() + state.SystemTime(); used < 5*time.Second {
		t.Errorf("the watchdog has ended the process after only %v of CPU time", used)
	}
}

func TestWaitingForRealIOIsUndecided(t *testing.T) {
	t.Parallel()
	text, _ := endlessStep(t, "wait", func(*os.Process) {})
	expect(t, text, "for real I/O, which is not simulated, in main.wait (main.go:", "exit status 75")
}

func endlessStep(t *testing.T, action string, meanwhile func(*os.Process)) (string, *os.ProcessState) {
	command, text := exec.Command(program), new(strings.Builder)
	value := base64.StdEncoding.EncodeToString([]byte(action))
	command.Stdin, command.Stderr = strings.NewReader(`[{"type":"start"},{"type":"append","value":"`+value+`"}]`), text
	if err := command.Start(); err != nil {
		t.Fatal(err)
	}
	meanwhile(command.Process)
	err := command.Wait()
	return text.String() + fmt.Sprint(err), command.ProcessState
}
