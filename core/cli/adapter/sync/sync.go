// Package sync is Go's package of this name, with locks before which a goroutine can be delayed.
package sync

import (
	"sync"

	"lab/raftlab/host"
)

type (
	Cond      = sync.Cond
	Locker    = sync.Locker
	Map       = sync.Map
	Once      = sync.Once
	Pool      = sync.Pool
	WaitGroup = sync.WaitGroup
)

func NewCond(lock Locker) *Cond                          { return sync.NewCond(lock) }
func OnceFunc(f func()) func()                           { return sync.OnceFunc(f) }
func OnceValue[T any](f func() T) func() T               { return sync.OnceValue(f) }
func OnceValues[T, U any](f func() (T, U)) func() (T, U) { return sync.OnceValues(f) }

// held counts the locks that are taken.
var held int

// delay acts only while no lock is taken, so the adapter never sees the middle of a critical section.
func delay() {
	if held == 0 {
		host.Delay()
	}
}

func count(isTaken bool) bool {
	if isTaken {
		held++
	}
	return isTaken
}

type Mutex struct{ sync.Mutex }

func (m *Mutex) Lock()         { delay(); m.Mutex.Lock(); held++ }
func (m *Mutex) TryLock() bool { return count(m.Mutex.TryLock()) }
func (m *Mutex) Unlock()       { held--; m.Mutex.Unlock() }

type RWMutex struct{ sync.RWMutex }

func (m *RWMutex) Lock()           { delay(); m.RWMutex.Lock(); held++ }
func (m *RWMutex) TryLock() bool   { return count(m.RWMutex.TryLock()) }
func (m *RWMutex) Unlock()         { held--; m.RWMutex.Unlock() }
func (m *RWMutex) RLock()          { delay(); m.RWMutex.RLock(); held++ }
func (m *RWMutex) TryRLock() bool  { return count(m.RWMutex.TryRLock()) }
func (m *RWMutex) RUnlock()        { held--; m.RWMutex.RUnlock() }
func (m *RWMutex) RLocker() Locker { return reader{m} }

type reader struct{ of *RWMutex }

func (r reader) Lock()   { r.of.RLock() }
func (r reader) Unlock() { r.of.RUnlock() }
