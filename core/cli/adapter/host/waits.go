// Calls into the lab that do not return, and the lines at which its goroutines wait.

package host

import (
	"fmt"
	"path"
	"runtime"
	"slices"
	"strings"
	"time"
)

const (
	// A call gets a note in the story after longWait, and fails the test after endlessWait.
	longWait    = 450 * time.Millisecond
	endlessWait = 3 * time.Second
)

type wait struct {
	function string
	since    time.Duration
	// A handler may wait for ever, because its caller gives up.
	isHandler bool
}

var (
	waits        []*wait
	hasNotedWait bool
)

// watch runs a call into the lab.
func watch(this wait, call func()) {
	this.since = clock.ran
	waits = append(waits, &this)
	call()
	waits = slices.DeleteFunc(waits, func(other *wait) bool { return other == &this })
}

func goWatched(function string, call func()) {
	go watch(wait{function: function}, call)
}

func checkWaits() {
	for _, this := range waits {
		waited := clock.ran - this.since
		if waited > endlessWait && !this.isHandler {
			fail("%s has not returned after %v of simulated time. The goroutines are here:\n    %s",
				this.function, endlessWait, strings.Join(waitingPlaces(), "\n    "))
		}
		if waited > longWait && !hasNotedWait {
			hasNotedWait = true
			open.note = fmt.Sprintf("%s has not returned after %v: %s", this.function, longWait, strings.Join(waitingPlaces(), "; "))
		}
	}
}

// activities name what a goroutine does in a function with this prefix.
var activities = [][2]string{
	{"runtime.chansend", "sends on a channel"},
	{"runtime.chanrecv", "receives from a channel"},
	{"runtime.select", "waits in a select"},
	{"time.Sleep", "sleeps"},
	{"sync.(*Cond)", "waits for a condition"},
	{"sync.(*WaitGroup)", "waits for a WaitGroup"},
	{"lab/raftlab/sync.", "waits for a lock"},
	{"lab/raftlab/host.Call", "waits for a reply"},
	{"lab/raftlab/host.Loop", "loops without a pause"},
}

// waitingPlaces returns the innermost line of the student's code in each goroutine.
func waitingPlaces() (places []string) {
	stacks := make([]runtime.StackRecord, runtime.NumGoroutine()+16)
	count, _ := runtime.GoroutineProfile(stacks)
	for _, stack := range stacks[:count] {
		frames, activity, place := runtime.CallersFrames(stack.Stack()), "waits", ""
		for frame, _ := frames.Next(); frame.PC != 0; frame, _ = frames.Next() {
			if file, isOfLab := labFile(frame); isOfLab {
				if place != "" {
					place += fmt.Sprintf(", called at %s:%d", file, frame.Line)
					break
				}
				_, function, _ := strings.Cut(path.Base(frame.Function), ".")
				place = fmt.Sprintf("%s:%d: %s %s", file, frame.Line, function, activity)
			}
			for _, known := range activities {
				if strings.HasPrefix(frame.Function, known[0]) {
					activity = known[1]
				}
			}
		}
		if place != "" {
			places = append(places, place)
		}
	}
	slices.Sort(places)
	return slices.Compact(places)
}
