// The lab's clock. It follows the simulator's, and stops at each timer until all goroutines are blocked again.

package host

import (
	"math"
	"math/rand"
	"runtime"
	"time"
)

const (
	// resolution is the shortest sleep. A real sleep also lasts a little longer than its argument.
	resolution = 200 * time.Microsecond
	// idleGap is the least time from a step without effects to the next wake-up. Timers in this gap fire at their own
	// time, and only their effects are late, as on a slower network. Loops that poll would need a step for each round.
	idleGap = 15 * time.Millisecond
	// longestGap is the most time between two wake-ups.
	longestGap = 500 * time.Millisecond
	// longestTimeout is the longest election timeout that the input "timeout" skips.
	longestTimeout = 5 * time.Second
)

// labClock has times since the start of the server, on the simulator's clock.
type labClock struct {
	// zero is the runtime's time at time 0. It grows when the lab skips time.
	zero int64
	// timer is the runtime's time of the lab's next timer, or 0.
	timer int64
	// wake is the time of the wake-up that the last answer asked for.
	wake time.Duration
	// ran is the time for which the goroutines could run. It leaves out pauses.
	ran time.Duration
}

var clock labClock

func (c *labClock) begin() {
	// Many labs seed a generator with the time, so no two servers start in the same nanosecond.
	c.zero = runtime.RaftlabAdvance(runtime.RaftlabAdvance(0) + rand.Int63n(1e6))
}

func (c *labClock) now() time.Duration {
	return time.Duration(runtime.RaftlabAdvance(0) - c.zero)
}

// settle lets the goroutines run until all are blocked, and looks at the result.
func (c *labClock) settle() {
	resetLoops()
	c.timer = runtime.RaftlabSettle()
	disk.flush()
	if state.observe() {
		c.timer = runtime.RaftlabSettle()
	}
	raftLog.look()
	checkWaits()
}

// nextTimer returns the time at which the lab's next timer fires.
func (c *labClock) nextTimer() time.Duration {
	if c.timer == 0 {
		return c.now() + longestGap
	}
	return min(max(time.Duration(c.timer-c.zero)+time.Microsecond, c.now()+resolution), c.now()+longestGap)
}

func (c *labClock) nextEvent() time.Duration {
	return min(c.nextTimer(), nextExpiry())
}

// runTo moves the clock to the time of an input, in milliseconds.
func (c *labClock) runTo(milliseconds float64) {
	end := time.Duration(math.Round(milliseconds*1e3)) * time.Microsecond
	c.ran += max(min(end, c.wake)-c.now(), 0)
	for next := c.nextEvent(); next <= end; next = c.nextEvent() {
		// The wake-up is late because the process stood still, so a loop does not make up for its rounds.
		if end > c.wake+idleGap {
			next = end
		}
		runtime.RaftlabAdvance(c.zero + int64(next))
		expireCalls(c.now())
		c.settle()
	}
	runtime.RaftlabAdvance(c.zero + int64(end))
}

// skipUntil moves only the lab's clock, from timer to timer, until a condition holds.
func (c *labClock) skipUntil(holds func() bool) {
	for skipped := time.Duration(0); skipped < longestTimeout && !holds(); {
		now := c.now()
		gap := c.nextTimer() - now
		skipped += gap
		c.zero += int64(gap)
		runtime.RaftlabAdvance(c.zero + int64(now))
		// Some labs start no election while a call is open.
		if skipped > longestTimeout/2 {
			expireCalls(now + longestCall)
		}
		c.settle()
	}
}

// nextWake returns the time of the next wake-up, in milliseconds.
func (c *labClock) nextWake(hasMore, wasIdle bool) float64 {
	switch {
	case hasMore:
		c.wake = c.now()
	case wasIdle:
		c.wake = max(c.nextEvent(), c.now()+idleGap)
	default:
		c.wake = c.nextEvent()
	}
	return float64(c.wake/time.Microsecond+1) / 1e3
}
