// The service above Raft. As in the lab's tester, one goroutine reads an unbuffered applyCh and also calls Snapshot.

package host

import (
	"bytes"
	"encoding/gob"
	"reflect"
	"strings"
)

type labService struct {
	// restored is the index of the last snapshot that replaced the state machine.
	restored int
	// applied is the index of the last entry or snapshot in the state machine.
	applied int
	// applyCh is the address of the channel.
	applyCh uintptr
	// isPaused is true after an entry, until the simulator has had the chance to ask for a snapshot.
	isPaused bool
	// jobs has what the goroutine does between two entries.
	jobs chan func()
}

var service = labService{jobs: make(chan func(), 64)}

// begin restores the snapshot on disk, and returns the argument applyCh of Make.
func (s *labService) begin(message reflect.Type) reflect.Value {
	if len(disk.snapshot) > 0 {
		s.restore(readSnapshot(disk.snapshot, "The Persister has"))
	}
	applyCh := reflect.MakeChan(reflect.ChanOf(reflect.BothDir, message), 0)
	s.applyCh = applyCh.Pointer()
	cases := []reflect.SelectCase{
		{Dir: reflect.SelectRecv, Chan: applyCh},
		{Dir: reflect.SelectRecv, Chan: reflect.ValueOf(s.jobs)},
	}
	go func() {
		for {
			switch source, value, isOpen := reflect.Select(cases); {
			case !isOpen:
				return
			case source == 0:
				s.receive(value)
			default:
				value.Call(nil)
			}
		}
	}()
	return applyCh
}

// receive takes an ApplyMsg.
func (s *labService) receive(message reflect.Value) {
	field, sender := message.FieldByName, takeSender()
	if isSnapshot := field("SnapshotValid"); hasSnapshots && isSnapshot.IsValid() && isSnapshot.Bool() {
		s.install(integer(field("SnapshotTerm")), integer(field("SnapshotIndex")), field("Snapshot").Bytes())
		return
	}
	command := field("Command")
	index, isValid := commandIndex(message)
	if !isValid || !isClientCommand(command) || ignoresOldEntries && 0 < index && index <= s.restored {
		return
	}
	proposals.applies(index, command.Elem().String(), sender)
	raftLog.noteApplied(index, command.Elem().String())
	disk.flush()
	raftLog.look()
	s.applied = index
	addEffect(`{"type":"apply","index":%d,"command":%s}`, index, asJSON(command.Interface()))
	if s.isPaused = hasSnapshots; s.isPaused {
		(<-s.jobs)()
	}
}

// commandIndex returns the index of an ApplyMsg, and false if it has no command. Older skeletons have other fields.
func commandIndex(message reflect.Value) (index int, isValid bool) {
	field := message.FieldByName
	switch {
	case field("CommandValid").IsValid() && field("CommandIndex").IsValid():
		return integer(field("CommandIndex")), field("CommandValid").Bool()
	case field("UseSnapshot").IsValid() && field("Index").IsValid():
		return integer(field("Index")), !field("UseSnapshot").Bool()
	}
	fail("%v lacks fields of the lab: CommandValid and CommandIndex, or UseSnapshot and Index.", message.Type())
	return 0, false
}

// isClientCommand returns true for a string of several words, and for a write of the scenario's load. Any other command
// is the lab's own: a dummy or a no-op.
func isClientCommand(field reflect.Value) bool {
	if field.Kind() != reflect.Interface || field.Elem().Kind() != reflect.String {
		return false
	}
	return strings.Contains(field.Elem().String(), " ") || strings.HasPrefix(field.Elem().String(), "load=")
}

// resume ends the pause after an entry that the simulator has seen. It returns false if there is none.
func (s *labService) resume() bool {
	if !s.isPaused || len(closed) > 0 || bytes.Contains(open.effects, []byte(`{"type":"apply"`)) {
		return false
	}
	s.isPaused = false
	s.jobs <- func() {}
	return true
}

// takeSnapshot calls Snapshot. The bytes have the form of the lab's tester, because some labs read the index from them.
func (s *labService) takeSnapshot(index int, data string) {
	var snapshot bytes.Buffer
	encoder := gob.NewEncoder(&snapshot)
	if encoder.Encode(index) != nil || encoder.Encode([]any{data}) != nil {
		panic("gob encodes numbers and strings")
	}
	s.isPaused = false
	s.jobs <- func() {
		if lab, can := raft.(interface{ Snapshot(int, []byte) }); can && index > s.restored {
			disk.expectSnapshot(index, snapshot.Bytes())
			watch(wait{function: "Snapshot"}, func() { lab.Snapshot(index, snapshot.Bytes()) })
		}
	}
}

// install takes a snapshot from applyCh.
func (s *labService) install(term, index int, snapshot []byte) {
	isAccepted := true
	if lab, asks := raft.(interface{ CondInstallSnapshot(int, int, []byte) bool }); asks && asksBeforeInstall {
		watch(wait{function: "CondInstallSnapshot"}, func() { isAccepted = lab.CondInstallSnapshot(term, index, snapshot) })
	}
	if !isAccepted {
		return
	}
	taken, data := readSnapshot(snapshot, "An ApplyMsg has")
	if taken != index {
		failAs(badSnapshot, "An ApplyMsg has SnapshotIndex %d, and the bytes that Snapshot got for index %d (§7).", index, taken)
	}
	disk.flush()
	s.restore(index, data)
}

func (s *labService) restore(index int, data string) {
	s.restored, s.applied = index, index
	addEffect(`{"type":"restore","index":%d,"data":%s}`, index, asJSON(data))
}

func readSnapshot(snapshot []byte, source string) (index int, data string) {
	index, data, isValid := decodeSnapshot(snapshot)
	if !isValid {
		failAs(badSnapshot, "%s a snapshot of %d bytes that no call of Snapshot got. A server keeps the bytes of its snapshot unchanged, "+
			"also in each later save and after a restart (§7).", source, len(snapshot))
	}
	return index, data
}

func decodeSnapshot(snapshot []byte) (index int, data string, isValid bool) {
	if len(snapshot) == 0 {
		return 0, "", false
	}
	var values []any
	decoder := gob.NewDecoder(bytes.NewReader(snapshot))
	if decoder.Decode(&index) != nil || decoder.Decode(&values) != nil || len(values) != 1 {
		return 0, "", false
	}
	data, _ = values[0].(string)
	return index, data, true
}
