// Command hashicorp runs github.com/hashicorp/raft, with its own NetworkTransport, under kraftbed's simulator.
// Build it with `go run kraftbed/kit/build -o core .`.
package main

import "kraftbed/kit"

func main() { kit.Main(declare("hashicorp"), start) }
