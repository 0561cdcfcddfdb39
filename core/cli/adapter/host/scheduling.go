// The two things that a real scheduler does and a single processor lacks: it delays goroutines, and it interrupts loops.

package host

import (
	"math/rand"
	"runtime"
	"time"
)

const (
	// delaysEnd lets a lab with many locks make progress at the end of a run.
	delaysEnd    = 5 * time.Second
	longestDelay = 40 * time.Millisecond
	// A loop with busyRounds in one moment waits for another goroutine. From then on, it sleeps after fewRounds.
	busyRounds, fewRounds = 5000, 20
	busySleep             = 2 * time.Millisecond
)

// Delay lets a goroutine sleep before 10 to 30 % of its locks, in runs with an even seed.
func Delay() {
	if start.Seed%2 != 0 || raft == nil || runtime.RaftlabIsObserver() || clock.now() > delaysEnd {
		return
	}
	if rand.Uint64()%10 <= start.Seed%3 {
		time.Sleep(between(time.Millisecond, longestDelay))
	}
}

func between(least, most time.Duration) time.Duration {
	return least + time.Duration(rand.Int63n(int64(most-least)))
}

type loop struct {
	rounds int
	isBusy bool
}

var loops []loop

// Loop counts a round of the loop with this number, and lets time pass if the loop never blocks.
func Loop(number int) {
	for len(loops) <= number {
		loops = append(loops, loop{})
	}
	this := &loops[number]
	if this.rounds++; this.rounds > busyRounds || this.isBusy && this.rounds > fewRounds {
		this.isBusy = true
		time.Sleep(busySleep)
	}
}

func resetLoops() {
	for number := range loops {
		loops[number].rounds = 0
	}
}
