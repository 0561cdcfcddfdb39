// The lab's Persister on the simulated disk.

package host

import (
	"bytes"
	"fmt"
	"reflect"
)

type diskContent struct {
	State    diskValue `json:"raftstate"`
	Snapshot diskValue `json:"snapshot"`
}

type diskValue struct {
	Size   int         `json:"bytes"`
	Opaque opaqueValue `json:"opaque"`
}

type opaqueValue struct {
	Bytes []byte `json:"data"`
	// Dummies is the number of the log's dummy entries, which only a start with an empty disk shows.
	Dummies int `json:"dummies,omitempty"`
}

type persister interface {
	ReadRaftState() []byte
	ReadSnapshot() []byte
}

type olderPersister interface {
	SaveRaftState([]byte)
	SaveSnapshot([]byte)
}

type labDisk struct {
	persister persister
	// state and snapshot are the content after the last write.
	state, snapshot []byte
	// snapshotIndex is the index of this snapshot, or 0.
	snapshotIndex int
	writes        int
	// awaited is the latest snapshot that the lab got while the Persister had none.
	awaited awaitedSnapshot
	// loss describes the first save that lost a snapshot.
	loss string
}

type awaitedSnapshot struct {
	index int
	bytes []byte
	// head is the first command of the untrimmed log, or empty.
	head string
	// isNeeded is true if the log lacked this command at the last save.
	isNeeded bool
}

var disk labDisk

// open returns the argument persister of Make, with the content from before the crash.
func (d *labDisk) open(pointer reflect.Type) reflect.Value {
	made := reflect.New(pointer.Elem())
	var save func(state, snapshot []byte)
	switch methods := made.Interface().(type) {
	case interface{ Save(_, _ []byte) }:
		save = methods.Save
	case interface{ SaveStateAndSnapshot(_, _ []byte) }:
		save = methods.SaveStateAndSnapshot
	case olderPersister:
		save = func(state, snapshot []byte) {
			methods.SaveRaftState(state)
			methods.SaveSnapshot(snapshot)
		}
	}
	if d.persister, _ = made.Interface().(persister); d.persister == nil || save == nil {
		fail("%v lacks methods of the lab's Persister: ReadRaftState, ReadSnapshot, and one of "+
			"Save, SaveStateAndSnapshot, or SaveRaftState with SaveSnapshot.", pointer)
	}
	d.state, d.snapshot = start.Disk.State.Opaque.Bytes, start.Disk.Snapshot.Opaque.Bytes
	d.snapshotIndex, _, _ = decodeSnapshot(d.snapshot)
	if len(d.state)+len(d.snapshot) > 0 {
		save(bytes.Clone(d.state), bytes.Clone(d.snapshot))
	}
	return made
}

// flush writes what the lab has saved. Later effects wait for this write.
func (d *labDisk) flush() {
	if raft == nil || d.persister == nil {
		return
	}
	state, snapshot := d.persister.ReadRaftState(), d.persister.ReadSnapshot()
	isSameSnapshot := bytes.Equal(snapshot, d.snapshot)
	if isSameSnapshot && bytes.Equal(state, d.state) {
		return
	}
	data := map[string]diskValue{"raftstate": {len(state), opaqueValue{state, raftLog.dummies}}}
	switch {
	case isSameSnapshot && len(snapshot) > 0 || d.loss != "":
	case len(snapshot) > 0:
		d.snapshotIndex, _, _ = decodeSnapshot(snapshot)
	case d.snapshotIndex > 0:
		d.lose("A save erased the snapshot at index %d from the Persister")
	case d.awaited.isNeeded && !bytes.Contains(state, d.awaited.bytes):
		d.snapshotIndex = d.awaited.index
		d.lose("A save has the trimmed log without the snapshot at index %d")
	}
	if !isSameSnapshot {
		data["snapshot"] = diskValue{len(snapshot), opaqueValue{Bytes: snapshot}}
	}
	addEffect(`{"type":"write","data":%s}`, asJSON(data))
	d.state, d.snapshot = bytes.Clone(state), bytes.Clone(snapshot)
	d.writes++
}

// lose fails because a save lacks the snapshot. The run that measures the log needs the entries after a snapshot, so it
// goes on until the next one.
func (d *labDisk) lose(format string) {
	d.loss = fmt.Sprintf(format, d.snapshotIndex) + ", so a crash would lose these entries. " +
		"Pass the current snapshot to each save (§7)." + lastSave.asLine("saves no snapshot")
	if !measuresLog {
		failAs(badSnapshot, "%s", d.loss)
	}
}

// expectSnapshot precedes a call of Snapshot.
func (d *labDisk) expectSnapshot(index int, snapshot []byte) {
	if d.loss != "" {
		failAs(badSnapshot, "%s", d.loss)
	}
	if len(d.snapshot) == 0 {
		d.awaited = awaitedSnapshot{index: index, bytes: snapshot, head: raftLog.firstCommand()}
	}
}

// noteSave precedes a save of the lab.
func (d *labDisk) noteSave() {
	d.awaited.isNeeded = d.awaited.head != "" && d.awaited.head != raftLog.firstCommand()
}
