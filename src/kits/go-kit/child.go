// Nodes in processes of their own. A child is this program again, and gets the messages of one start of one node.

package kit

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"os/exec"
)

// ProcessPerNode is a switch of every adapter. With it, each start of a node has a fresh process, and so its own
// package variables. Runs take several times as long. To have it always, give it the value [On] in [Core.Settings].
const ProcessPerNode = "process_per_node"

type child struct {
	command  *exec.Cmd
	messages io.WriteCloser
	answers  *bufio.Reader
}

func startChild() (*child, error) {
	program, err := os.Executable()
	if err != nil {
		return nil, err
	}
	command := exec.Command(program, os.Args[1:]...)
	command.Stderr = os.Stderr
	messages, err := command.StdinPipe()
	if err != nil {
		return nil, err
	}
	answers, err := command.StdoutPipe()
	if err != nil {
		return nil, err
	}
	return &child{command, messages, bufio.NewReader(answers)}, command.Start()
}

// forward writes the child's answer. If the child has ended, this process ends as it would have with that node.
func (c *child) forward(m *message, out *output) {
	if err := json.NewEncoder(c.messages).Encode([]*message{m}); err == nil {
		if line, err := c.answers.ReadBytes('\n'); err == nil {
			out.TakeLine(line)
			return
		}
	}
	err := c.command.Wait()
	if state := c.command.ProcessState; state != nil && state.Exited() {
		os.Exit(state.ExitCode())
	}
	exitWithoutChild(m.Node, err)
}

func (c *child) kill() {
	// A program writes the counters of its coverage only if it ends by itself.
	if os.Getenv("GOCOVERDIR") != "" && c.messages.Close() == nil {
		_ = c.command.Wait()
		return
	}
	// Both errors only say how the child has ended.
	_, _ = c.command.Process.Kill(), c.command.Wait()
}

func exitWithoutChild(node int, cause error) {
	fmt.Fprintf(os.Stderr, "the process of node %d does not run: %v\n", node, cause)
	os.Exit(exitUndecided)
}
