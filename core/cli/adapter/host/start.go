// Package host is the world around one server of a lab. It turns the inputs of `raftlab test` into calls of the lab's
// Raft, and what this Raft does into effects.
//
// A process is one start of one server, so the state is in variables of the package. They need no locks: the process
// has one processor, and a goroutine runs until it blocks.
package host

import (
	"os"
	"runtime"
	"runtime/debug"
	"slices"
	"time"
)

var (
	// start is the first input.
	start input
	// hasSnapshots is true if the scenario takes snapshots.
	hasSnapshots = slices.Contains(os.Args, "snapshots")
	// ignoresOldEntries is true if the lab's tester ignores entries that arrive after their snapshot.
	ignoresOldEntries = slices.Contains(os.Args, "ignore-old-entries")
	// asksBeforeInstall is true if the lab's tester calls CondInstallSnapshot.
	asksBeforeInstall = slices.Contains(os.Args, "ask-before-install")
	// isInspected is true if the answers have the fields of the Raft, and the lines that changed them.
	isInspected = slices.Contains(os.Args, "inspect")
	// measuresLog is true in the run that finds out where a log continues after a snapshot.
	measuresLog = slices.Contains(os.Args, "measure-log")
	// keptEntries is the result of that run: the number of elements before the entry after the snapshot, or -1.
	keptEntries = slices.IndexFunc([]string{"kept=0", "kept=1"}, func(word string) bool { return slices.Contains(os.Args, word) })
)

// init runs before the student's variables exist, which may read the clock or draw random numbers.
func init() {
	debug.SetGCPercent(-1)
	debug.SetMaxStack(32 << 20)
	time.Local = time.UTC
	start = readInput()
	for _, number := range []uint64{start.Seed, uint64(start.Server), start.Starts} {
		runtime.RaftlabSeed(number)
	}
	clock.begin()
}
