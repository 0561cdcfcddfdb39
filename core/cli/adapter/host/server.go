// The life of a server: Make, and then one step for each input.

package host

import (
	"reflect"
	"runtime"
	"slices"
)

// labRaft has the method whose type is the same in all skeletons.
type labRaft interface {
	GetState() (term int, isLeader bool)
}

// raft is nil until Make returns.
var raft labRaft

// stepsPerCollection keeps the garbage collector between two steps, where it cannot change the order of goroutines.
const stepsPerCollection = 2000

// Serve runs the Raft that the lab's function Make returns, until the input ends.
func Serve(labMake any) {
	boot(reflect.ValueOf(labMake))
	for in, steps := start, 1; ; in, steps = readInput(), steps+1 {
		clock.runTo(in.Now)
		step(in)
		closeAnswer()
		sendAnswer(clock.nextWake(len(closed) > 1 || service.isPaused, len(closed) == 0))
		if steps%stepsPerCollection == 0 {
			runtime.GC()
		}
	}
}

// boot calls Make. The types of its arguments differ between the skeletons.
func boot(labMake reflect.Value) {
	takes := labMake.Type()
	last := takes.NumIn() - 1
	if last < 2 || last > 3 || takes.NumOut() != 1 || takes.In(0).Kind() != reflect.Slice || takes.In(last).Kind() != reflect.Chan {
		fail("Make is a %v. The lab's tests call Make(peers, me, persister, applyCh) or Make(peers, me, applyCh).", takes)
	}
	me := slices.Index(start.Voters, start.Server)
	if me < 0 {
		fail("The Raft of a lab has fixed members, so the scenario cannot have spares.")
	}
	addField("supports", []string{"clock", "timeout", "snapshot", "lab"})
	arguments := []reflect.Value{connect(takes.In(0)), reflect.ValueOf(me)}
	if last == 3 {
		arguments = append(arguments, disk.open(takes.In(2)))
	}
	arguments = append(arguments, service.begin(takes.In(last).Elem()))
	goWatched("Make", func() {
		made := labMake.Call(arguments)[0].Interface()
		if raft, _ = made.(labRaft); raft == nil {
			fail("Make returns a %T, which lacks the lab's method GetState() (int, bool).", made)
		}
		proposals.begin(reflect.ValueOf(made))
		raftLog.find()
		state.begin()
	})
	clock.settle()
}

func step(in input) {
	switch in.Type {
	case "message":
		receive(in.From, in.Message.Opaque)
	case "command":
		goWatched("Start", func() { proposals.propose(in.ID, in.Command) })
	case "snapshot":
		service.takeSnapshot(in.Index, in.Data)
	case "timeout":
		before := state.campaigns
		clock.skipUntil(func() bool { return state.campaigns > before || state.role == leader })
	case "wake":
		if !service.resume() {
			return
		}
	}
	clock.settle()
}

func serverOrNil(server int) any {
	if server == 0 {
		return nil
	}
	return server
}
