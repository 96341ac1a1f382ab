// Nodes in processes of their own. A child is this program again, and gets the messages of one start of one node.

package kit

import (
	"bufio"
	"fmt"
	"io"
	"os"
	"os/exec"
)

// ProcessPerNode is a switch of every adapter. With it, each start of a node has a fresh process, and so its own
// package variables. Runs take longer. To have it always, give it the value [On] in [Core.Settings].
const ProcessPerNode = "process_per_node"

type child struct {
	command  *exec.Cmd
	pipes    [2]*os.File // Those of the next two fields.
	messages io.Writer
	answers  *bufio.Reader
	line     []byte
}

const childMark = "KRAFTBED_GO_KIT_CHILD"

// takeChildMark says whether this process is a child. The node does not see the mark.
func takeChildMark() bool {
	defer os.Unsetenv(childMark)
	return os.Getenv(childMark) != ""
}

func childFor(node int) *child {
	c, err := startChild()
	if err != nil {
		exitWithoutChild(node, err)
	}
	return c
}

func startChild() (*child, error) {
	program, err := os.Executable()
	if err != nil {
		return nil, err
	}
	command := exec.Command(program, os.Args[1:]...)
	command.Stderr, command.Env = os.Stderr, append(os.Environ(), childMark+"=1")
	input, messages, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	defer input.Close()
	answers, output, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	defer output.Close()
	command.Stdin, command.Stdout = input, output
	c := &child{command: command, pipes: [2]*os.File{messages, answers}}
	c.messages, c.answers = directly(messages), bufio.NewReaderSize(directly(answers), 64<<10)
	return c, command.Start()
}

// forward writes the child's answer. If the child has ended, this process ends as it would have with that node.
func (c *child) forward(m *message, out *output) {
	c.line = append(append(append(c.line[:0], '['), m.JSON...), "]\n"...)
	if _, err := c.messages.Write(c.line); err == nil {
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
	if c.command.ProcessState != nil {
		return
	}
	defer c.pipes[1].Close()
	// A program writes the counters of its coverage only if it ends by itself.
	if c.pipes[0].Close() == nil && os.Getenv("GOCOVERDIR") != "" {
		_ = c.command.Wait()
		return
	}
	// Both errors only say how the child has ended.
	_, _ = c.command.Process.Kill(), c.command.Wait()
}

func exitWithoutChild(node int, cause error) {
	exitBeyondLimit(fmt.Sprintf("the process of node %d does not run: %v", node, cause))
}
