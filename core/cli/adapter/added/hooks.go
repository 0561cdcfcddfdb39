// A file of each package of the student. Its import also seeds clock and chance before the package's variables exist.

package lab

import raftlabHost "lab/raftlab/host"

// raftlabLoop is the first statement of each loop that can wait for something.
func raftlabLoop(number int) {
	raftlabHost.Loop(number)
}

// raftlabAssign precedes an assignment to a field with this name.
func raftlabAssign(field string) {
	raftlabHost.Assigns(field)
}

// raftlabSend precedes a send on this channel.
func raftlabSend(channel any) {
	raftlabHost.Sends(channel)
}

// raftlabSave precedes a save in the Persister.
func raftlabSave() {
	raftlabHost.Saves()
}
