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
	sources := []reflect.SelectCase{
		{Dir: reflect.SelectRecv, Chan: applyCh},
		{Dir: reflect.SelectRecv, Chan: reflect.ValueOf(s.jobs)},
	}
	go func() {
		for {
			switch source, value, isOpen := reflect.Select(sources); {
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
	field := message.FieldByName
	if isSnapshot := field("SnapshotValid"); hasSnapshots && isSnapshot.IsValid() && isSnapshot.Bool() {
		s.install(integer(field("SnapshotTerm")), integer(field("SnapshotIndex")), field("Snapshot").Bytes())
		return
	}
	command, index := field("Command"), integer(field("CommandIndex"))
	if !field("CommandValid").Bool() || !isClientCommand(command) || ignoresOldEntries && 0 < index && index <= s.restored {
		return
	}
	disk.flush()
	raftLog.look()
	addEffect(`{"type":"apply","index":%d,"command":%s}`, index, asJSON(command.Interface()))
	if s.isPaused = hasSnapshots; s.isPaused {
		(<-s.jobs)()
	}
}

// isClientCommand returns true for a string of several words. Any other command is the lab's own: a dummy or a no-op.
func isClientCommand(field reflect.Value) bool {
	return field.Kind() == reflect.Interface && field.Elem().Kind() == reflect.String && strings.Contains(field.Elem().String(), " ")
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
		fail("An ApplyMsg has SnapshotIndex %d, and the bytes that Snapshot got for index %d (§7).", index, taken)
	}
	disk.flush()
	s.restore(index, data)
}

func (s *labService) restore(index int, data string) {
	s.restored = index
	addEffect(`{"type":"restore","index":%d,"data":%s}`, index, asJSON(data))
}

func readSnapshot(snapshot []byte, source string) (index int, data string) {
	var values []any
	decoder := gob.NewDecoder(bytes.NewReader(snapshot))
	if decoder.Decode(&index) != nil || decoder.Decode(&values) != nil || len(values) != 1 {
		fail("%s a snapshot of %d bytes that no call of Snapshot got. A server keeps the bytes of its snapshot unchanged, "+
			"also in each later save and after a restart (§7).", source, len(snapshot))
	}
	data, _ = values[0].(string)
	return index, data
}
