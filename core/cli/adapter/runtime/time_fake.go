// Clock, chance and scheduling under the adapter's control. This file replaces the one that the tag faketime selects.

package runtime

import "unsafe"

// faketime is the time in nanoseconds since 1970. It starts at a midnight, so a log line shows the time since the start.
var faketime int64 = 1577836800e9

var raftlab struct {
	random    uint64
	settling  guintptr // the goroutine that waits until all others are blocked
	observer  guintptr
	nextTimer int64
}

// Each call and each handler would grow a small stack several times, which costs a tenth of the time.
func init() {
	startingStackSize, debug.adaptivestackstart = 16<<10, 0
}

//go:linkname nanotime
//go:nosplit
func nanotime() int64 {
	return faketime
}

// Two readings of a real clock differ, and programs rely on it when they compare them.
//
//go:linkname time_now time.now
func time_now() (sec int64, nsec int32, mono int64) {
	faketime++
	return faketime / 1e9, int32(faketime % 1e9), faketime
}

// write sends standard output to standard error, and drops what the observer prints.
//
//go:nosplit
//go:nowritebarrierrec
func write(fd uintptr, p unsafe.Pointer, n int32) int32 {
	if fd != 1 && fd != 2 {
		return write1(fd, p, n)
	}
	if RaftlabIsObserver() {
		return n
	}
	return write1(2, p, n)
}

// raftlabRandom is SplitMix64. It decides math/rand, the order of maps, and select.
//
//go:nosplit
func raftlabRandom() uint64 {
	raftlab.random += 0x9e3779b97f4a7c15
	x := raftlab.random
	x = (x ^ x>>30) * 0xbf58476d1ce4e5b9
	x = (x ^ x>>27) * 0x94d049bb133111eb
	return x ^ x>>31
}

// raftlabIdle gives the scheduler the goroutine to run when all others are blocked.
func raftlabIdle(nextTimer int64) (*g, bool) {
	gp := raftlab.settling.ptr()
	raftlab.settling, raftlab.nextTimer = 0, nextTimer
	return gp, false
}

// RaftlabSettle waits until all other goroutines are blocked. It returns the time of the next timer, or 0.
func RaftlabSettle() int64 {
	// This count decides when a goroutine continues after Gosched, and the garbage collector changes it.
	getg().m.p.ptr().schedtick = 1
	raftlab.settling.set(getg())
	gopark(nil, nil, waitReasonSleep, traceBlockSleep, 1)
	return raftlab.nextTimer
}

// RaftlabAdvance moves the clock to a time, unless this time is over. It returns the time.
func RaftlabAdvance(to int64) int64 {
	faketime = max(faketime, to)
	return faketime
}

// RaftlabSeed mixes a number into the seed of all random numbers.
func RaftlabSeed(number uint64) {
	raftlab.random = raftlabRandom() ^ number
}

// RaftlabKeepRandom calls a function, and then takes back the random numbers that it has drawn.
func RaftlabKeepRandom(call func()) {
	random := raftlab.random
	call()
	raftlab.random = random
}

// RaftlabObserve makes this goroutine the observer, whose calls of GetState leave no trace.
func RaftlabObserve() {
	raftlab.observer.set(getg())
}

// RaftlabIsObserver returns true in the goroutine of RaftlabObserve.
//
//go:nosplit
func RaftlabIsObserver() bool {
	return getg() == raftlab.observer.ptr()
}
