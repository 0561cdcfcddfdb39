// The adapter runs one server of a lab as a program of `raftlab test`.
//
//   - host speaks the protocol, and is the network, the disk and the service of the lab's Raft.
//   - sync stands in for the package of this name.
//   - runtime has the simulated clock, as a file of Go's runtime.
//   - added has the files that raftlab adds to its copy of the lab's packages.
//
// In this copy, the module is called lab, and the adapter is its folder raftlab.
package main

import (
	raft "lab/raft"
	"lab/raftlab/host"
)

func main() {
	host.Serve(raft.Make)
}
