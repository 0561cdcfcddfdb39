// Calls and their handlers, as messages of the simulated network.

package host

import (
	"bytes"
	"math"
	"reflect"
	"slices"
	"strings"
	"time"

	"lab/labgob"
)

// A call without a reply fails after one or two times shortestCall, because its goroutine may be the only one for this
// peer. If a later call shows that it is not, the call waits for a late reply, up to longestCall.
const shortestCall, longestCall = 200 * time.Millisecond, 3 * time.Second

// packet is the part of a message that the receiver reads. The rest is for people.
type packet struct {
	// Call is the number of the call. It differs after a restart.
	Call uint64 `json:"call"`
	// Method is empty in a reply.
	Method string `json:"method,omitempty"`
	Gob    []byte `json:"gob"`
}

type call struct {
	number   uint64
	to       int
	method   string
	expiry   time.Duration
	isLatest bool
	// reply is closed when the call fails.
	reply chan []byte
}

var (
	peers     = map[any]int{}
	handlers  = map[string]reflect.Value{}
	calls     []*call
	callCount uint64
)

// connect returns the argument peers of Make.
func connect(slice reflect.Type) reflect.Value {
	ends := reflect.Zero(slice)
	for _, server := range start.Voters {
		end := reflect.New(slice.Elem().Elem())
		peers[end.Interface()] = server
		ends = reflect.Append(ends, end)
	}
	return ends
}

// Call is ClientEnd.Call: it sends a request, and blocks until the reply arrives or the call fails.
func Call(end any, name string, args, reply any) bool {
	callCount++
	this := &call{
		number:   start.Starts*1e6 + callCount,
		to:       peers[end],
		method:   name[strings.LastIndex(name, ".")+1:],
		expiry:   clock.now() + between(shortestCall, 2*shortestCall),
		isLatest: true,
		reply:    make(chan []byte, 1),
	}
	for _, earlier := range calls {
		if earlier.isLatest && earlier.to == this.to && earlier.method == this.method {
			earlier.isLatest = false
			earlier.expiry += between(0, longestCall-2*shortestCall)
		}
	}
	calls = append(calls, this)
	if isInspected {
		addSource(sendSource, callers())
	}
	state.requests(summarize(this.method, args))
	send(this.to, this.method, args, packet{this.number, this.method, encode(args)})
	data, isAnswered := <-this.reply
	if isAnswered {
		decode(data, reply)
		state.hears(summarize(this.method, reply))
	}
	return isAnswered
}

func send(to int, kind string, value any, carried packet) {
	disk.flush()
	raftLog.look()
	if to == start.Server {
		receive(to, carried)
		return
	}
	var fields []byte
	if shown := asJSON(value); shown[0] == '{' && len(shown) > 2 {
		fields = append(shown[1:len(shown)-1], ',')
	}
	addEffect(`{"type":"send","to":%d,"message":{%s"type":%s,"opaque":%s}}`, to, fields, asJSON(kind), asJSON(carried))
}

func receive(from int, message packet) {
	if message.Method != "" {
		if raft != nil {
			go serve(from, message)
		}
	} else if place := slices.IndexFunc(calls, func(c *call) bool { return c.number == message.Call }); place >= 0 {
		calls[place].reply <- message.Gob
		calls = slices.Delete(calls, place, place+1)
	} else {
		println("(raftlab: the call of this reply is over, so your code does not get it)")
	}
}

// serve runs the handler of a request, and sends its reply.
func serve(from int, message packet) {
	handler := handlerOf(message.Method)
	args, reply := reflect.New(handler.Type().In(0)), reflect.New(handler.Type().In(1).Elem())
	decode(message.Gob, args.Interface())
	request := summarize(message.Method, args.Interface())
	state.hears(request)
	term, logChanges := state.term, raftLog.changes
	proposals.serve(func() {
		watch(wait{function: message.Method, isHandler: true}, func() { handler.Call([]reflect.Value{args.Elem(), reply}) })
	})
	// A delayed handler can return a vote when term or log have moved on. A report of the vote beside this later state
	// would accuse the server wrongly, so the network loses the reply.
	if request.isVote && (state.term > max(term, request.term) || state.vote == 0 && raftLog.changes != logChanges) {
		return
	}
	state.replies(from, request, summarize(message.Method, reply.Interface()))
	send(from, message.Method+"Reply", reply.Interface(), packet{Call: message.Call, Gob: encode(reply.Interface())})
}

func handlerOf(method string) reflect.Value {
	handler, isKnown := handlers[method]
	if !isKnown {
		if handler = reflect.ValueOf(raft).MethodByName(method); !handler.IsValid() || !isHandler(handler.Type()) {
			fail("Another server calls %q, but %T has no such handler. A handler starts with a capital letter, takes the "+
				"arguments and a pointer to the reply, and returns nothing.", method, raft)
		}
		handlers[method] = handler
	}
	return handler
}

func isHandler(method reflect.Type) bool {
	return method.NumIn() == 2 && method.In(1).Kind() == reflect.Pointer && method.NumOut() == 0
}

// nextExpiry returns the time at which the next call fails.
func nextExpiry() time.Duration {
	next := time.Duration(math.MaxInt64)
	for _, this := range calls {
		next = min(next, this.expiry)
	}
	return next
}

func expireCalls(now time.Duration) {
	calls = slices.DeleteFunc(calls, func(this *call) bool {
		if this.expiry <= now {
			close(this.reply)
		}
		return this.expiry <= now
	})
}

// encode uses the lab's own labgob, which warns of fields in lower case.
func encode(value any) []byte {
	var data bytes.Buffer
	if err := labgob.NewEncoder(&data).Encode(value); err != nil {
		failAs(badMessage, "A %T cannot be sent: %v", value, err)
	}
	return data.Bytes()
}

func decode(data []byte, value any) {
	if err := labgob.NewDecoder(bytes.NewReader(data)).Decode(value); err != nil {
		failAs(badMessage, "A message cannot be read into a %T: %v", value, err)
	}
}
