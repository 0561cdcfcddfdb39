// The calls of Start, and the check of their results. The lab's tester looks for a command at the index that Start returns.

package host

import "reflect"

type proposalLog struct {
	// start is the method Start. Its argument can be a named interface.
	start reflect.Value
	// promised has the command of each index that Start returned since the last request arrived. Only a request
	// can replace an entry.
	promised map[int]string
	applied  map[int]string
	// requests counts the requests that have arrived, and served those whose handler has returned.
	requests, served int
	// first is the index that the first accepted command got.
	first int
}

var proposals = proposalLog{promised: map[int]string{}, applied: map[int]string{}}

func (p *proposalLog) begin(made reflect.Value) {
	if p.start = made.MethodByName("Start"); !p.start.IsValid() {
		fail("Make returns a %v, which lacks the lab's method Start.", made.Type())
	}
	of := p.start.Type()
	takesCommand := of.NumIn() == 1 && reflect.TypeOf("").AssignableTo(of.In(0))
	if !takesCommand || of.NumOut() != 3 || !isInteger(of.Out(0)) || !isInteger(of.Out(1)) || of.Out(2).Kind() != reflect.Bool {
		fail("Start is a %v. The lab's tests call Start(command interface{}) (index int, term int, isLeader bool).", of)
	}
}

// propose gives the command of a client to Start.
func (p *proposalLog) propose(request uint64, command string) {
	if raft != nil {
		before, served, restored := state.term, p.served, service.restored
		results := p.start.Call([]reflect.Value{reflect.ValueOf(command)})
		if results[2].Bool() {
			// A handler that runs during or after Start can replace the entry.
			if served == p.requests {
				p.check(command, integer(results[0]), integer(results[1]), before, restored)
			}
			return
		}
	}
	addEffect(`{"type":"reject","id":%d,"leader":%s}`, request, asJSON(serverOrNil(state.leader)))
}

// check takes the result of an accepted command, with the term and the restored snapshot from before the call.
func (p *proposalLog) check(command string, index, term, termBefore, restored int) {
	other, isApplied := p.applied[index]
	switch {
	case term < termBefore:
		failAs(wrongStart, "Start returned term %d in term %d. The second result is the current term.", term, termBefore)
	case term == state.term && state.role != leader && state.leader != 0:
		failAs(wrongStart, "Start returned true on a follower of S%d. Only a leader accepts a command.", state.leader)
	case index < 1:
		failAs(wrongStart, "Start returned index %d for %q. The first entry of the log has index 1.", index, command)
	case index <= restored:
		failAs(wrongStart, "Start returned index %d for %q, but the snapshot already covers index %d.", index, command, restored)
	case isApplied && other != command:
		failAs(wrongStart, "Start returned index %d for %q, but this server has applied %q at that index.", index, command, other)
	}
	if p.promised[index] = command; p.first == 0 {
		p.first = index
	}
}

// serve runs the handler of a request.
func (p *proposalLog) serve(handler func()) {
	p.requests++
	clear(p.promised)
	handler()
	p.served++
}

// applies takes a command from applyCh.
func (p *proposalLog) applies(index int, command string, sender stack) {
	p.applied[index] = command
	promised, isPromised := p.promised[index]
	if promised == command {
		return
	}
	if isPromised {
		failAs(wrongStart, "Start returned index %d for %q, but the ApplyMsg with that index has %q.%s",
			index, promised, command, sender.asLine("sends the ApplyMsg"))
	}
	// After a request, a repeated command can also be in the log at an index that is no longer among the promises.
	if p.requests == 0 && start.Starts == 1 && index < p.first && p.promised[p.first] == command {
		failAs(wrongStart, "Start returned index %d for %q, but the ApplyMsg has this command at index %d.%s",
			p.first, command, index, sender.asLine("sends the ApplyMsg"))
	}
}
