// No Raft: nobody votes. The servers inherit the lead in their order, each one once, and one copy commits an entry.
// The variable HABIT chooses a mistake.
package raft

import (
	"encoding/json"
	"os"
	"sync"
	"time"

	"course/labrpc"
)

var habit = os.Getenv("HABIT")

type ApplyMsg struct {
	CommandValid, SnapshotValid bool
	Command                     interface{}
	CommandIndex                int
	Snapshot                    []byte
	SnapshotTerm, SnapshotIndex int
}

type Line struct {
	Term int
	Text interface{}
}

// Book has the lines from the index Base on. The first one is a dummy.
type Book struct {
	Term, Base int
	Log        []Line
}

type Letter struct {
	Book
	Valid   int // Valid
	Archive []byte

	LastIndex, LastTerm int
}

type Receipt struct{ Success bool }

// Order is a named interface, as in some labs.
type Order interface{}

type Raft struct {
	mu                  sync.Mutex
	me, commit, applied int
	book                Book
	next                []int
	heard               time.Time
	visits              map[int]int
	self                *Raft
	peers               []*labrpc.ClientEnd
	disk                *Persister
	out                 chan ApplyMsg
}

func Make(peers []*labrpc.ClientEnd, me int, disk *Persister, out chan ApplyMsg) *Raft {
	r := &Raft{me: me, peers: peers, disk: disk, out: out, heard: time.Now(), visits: map[int]int{}}
	r.self, r.book.Log = r, []Line{{}}
	json.Unmarshal(disk.ReadRaftState(), &r.book)
	r.applied, r.next = r.book.Base, make([]int, len(peers))
	go r.live()
	go r.deliver()
	return r
}

func (r *Raft) leads() bool { return r.book.Term == r.me+1 }
func (r *Raft) last() int   { return r.book.Base + len(r.book.Log) - 1 }

func (r *Raft) GetState() (int, bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.book.Term, r.leads()
}

func (r *Raft) Start(order Order) (int, int, bool) { // Start
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.leads() {
		r.book.Log = append(r.book.Log, Line{r.book.Term, order})
		r.save(r.disk.ReadSnapshot())
		for round := 0; habit == "eager" && round < 3; round++ {
			r.writeToAll()
		}
	}
	index, term := r.last(), r.book.Term
	switch habit {
	case "index+1":
		index++
	case "index-1":
		index--
	case "index=1":
		index = 1
	case "term":
		term = -1
	}
	return index, term, r.leads() || habit == "boasts"
}

func (r *Raft) Snapshot(index int, data []byte) { // Snapshot
	r.mu.Lock()
	defer r.mu.Unlock()
	if index > r.book.Base && habit != "hoards" {
		r.book.Base, r.book.Log = index, r.book.Log[index-r.book.Base:]
		if habit == "redates" {
			r.book.Log[0].Term = r.book.Term
		}
	}
	if index >= r.book.Base {
		r.save(data)
	}
}

func (r *Raft) save(snapshot []byte) {
	if habit == "erases" && len(r.disk.ReadSnapshot()) > 0 || habit == "withholds" {
		snapshot = nil
	}
	state, _ := json.Marshal(r.book)
	r.disk.Save(state, snapshot) // erases
}

func (r *Raft) live() {
	pause := 100 * time.Millisecond
	if habit == "chatty" {
		pause /= 5
	}
	for range time.Tick(pause) {
		r.mu.Lock()
		if r.book.Term == r.me && (r.me == 0 || time.Since(r.heard) > time.Second) {
			r.book.Term++
			for peer := range r.next {
				r.next[peer] = r.last()
			}
			if habit == "no-op" {
				r.book.Log = append(r.book.Log, Line{Term: r.book.Term}) // no-op
			}
			r.save(r.disk.ReadSnapshot())
		}
		r.writeToAll()
		r.mu.Unlock()
	}
}

func (r *Raft) writeToAll() {
	for peer := range r.peers {
		if peer != r.me && r.leads() {
			letter := Letter{Book: r.book, Valid: r.commit}
			if skipped := r.next[peer] - r.book.Base; skipped >= 0 {
				letter.Base, letter.Log = r.next[peer], r.book.Log[skipped:]
			} else {
				letter.Archive = r.disk.ReadSnapshot()
			}
			letter.LastIndex, letter.LastTerm = letter.Base, letter.Log[0].Term
			go r.write(peer, letter)
		}
	}
}

func (r *Raft) write(peer int, letter Letter) {
	var receipt Receipt
	if !r.peers[peer].Call("Raft.Read", &letter, &receipt) { // chatty
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	switch end := letter.Base + len(letter.Log) - 1; {
	case !r.leads():
	case receipt.Success && end >= r.commit:
		r.next[peer], r.commit = end, end // commits
	case !receipt.Success && habit == "crawls":
		r.next[peer]-- // crawls
	case !receipt.Success:
		r.next[peer] = 0
	}
}

func (r *Raft) Read(letter *Letter, receipt *Receipt) { // Read
	r.mu.Lock()
	defer r.mu.Unlock()
	if letter.Term < r.book.Term || habit == "deaf" && r.me == 2 {
		return
	}
	if r.book.Term = letter.Term; habit != "restless" {
		r.heard = time.Now()
	}
	r.visits[letter.Term] = 1
	snapshot, at := r.disk.ReadSnapshot(), letter.Base-r.book.Base
	switch {
	case letter.Archive != nil && at > 0 && letter.Base > r.applied:
		r.book, snapshot = letter.Book, letter.Archive
	case at < 0 || letter.Base > r.last() || r.book.Log[at].Term != letter.Log[0].Term:
		r.save(snapshot)
		return
	default:
		r.book.Log = append(r.book.Log[:at:at], letter.Log...) // forgets
	}
	r.commit, receipt.Success = letter.Valid, true
	if habit != "forgets" || len(letter.Log) == 1 && r.last() == 0 {
		r.save(snapshot)
	}
}

func (r *Raft) deliver() {
	for {
		var message ApplyMsg
		r.mu.Lock()
		if r.applied < r.book.Base {
			r.applied = r.book.Base
			message = ApplyMsg{SnapshotValid: habit != "skips", Snapshot: r.disk.ReadSnapshot(), SnapshotIndex: r.applied}
		} else if r.applied < r.commit {
			r.applied++
			message = ApplyMsg{CommandValid: true, Command: r.book.Log[r.applied-r.book.Base].Text, CommandIndex: r.applied}
		}
		r.mu.Unlock()
		if message.CommandValid || message.SnapshotValid {
			r.out <- message // skips
		} else {
			time.Sleep(50 * time.Millisecond)
		}
	}
}
