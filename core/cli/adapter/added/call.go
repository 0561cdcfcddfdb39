// The one method of labrpc that the adapter replaces.

package lab

import "lab/raftlab/host"

// Call sends a request through the simulated network.
func (end *ClientEnd) Call(method string, args any, reply any) bool {
	return host.Call(end, method, args, reply)
}
