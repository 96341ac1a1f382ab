// The environment variables that a node has of its own.

package kit

import "os"

// A variable has the node's value during its steps, and otherwise that of the process.
type variable struct {
	ofNode, ofProcess string
	isInProcess       bool
}

// Setenv sets an environment variable for this node alone. os.Setenv would set it for all nodes of the process.
func (n *Node) Setenv(name, value string) {
	v, isKnown := n.environment[name]
	if !isKnown {
		v.ofProcess, v.isInProcess = os.LookupEnv(name)
	}
	if err := os.Setenv(name, value); err != nil {
		panic(err)
	}
	v.ofNode = value
	n.environment[name] = v
}

// Setenv has accepted each name and each value, so the next two functions meet no error.

func (n *Node) enterEnvironment() {
	for name, v := range n.environment {
		_ = os.Setenv(name, v.ofNode)
	}
}

func (n *Node) leaveEnvironment() {
	for name, v := range n.environment {
		if v.isInProcess {
			_ = os.Setenv(name, v.ofProcess)
		} else {
			_ = os.Unsetenv(name)
		}
	}
}
