// No Raft: the first server leads for ever, sends its whole list to the others, and waits for all of them.
// The variable HABIT chooses something else that it does.
package raft

import (
	crypto "crypto/rand"
	"encoding/json"
	"fmt"
	"log"
	"math/rand"
	"os"
	"sync"
	"time"

	"course/labrpc"
)

var habit, luck = os.Getenv("HABIT"), rand.Int()

var diary, _ = os.OpenFile("my lab/diary.log", os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0666)

type ApplyMsg struct {
	CommandValid                bool
	Command                     interface{}
	CommandIndex                int
	SnapshotValid               bool
	Snapshot                    []byte
	SnapshotTerm, SnapshotIndex int
}

type Decree struct {
	Term int
	Text interface{}
}

type List struct {
	Decrees      []Decree
	Valid, Saved int
}

type Raft struct {
	mu       sync.Mutex
	me, done int
	list     List
	disk     *Persister
	out      chan ApplyMsg
}

func Make(peers []*labrpc.ClientEnd, me int, disk *Persister, out chan ApplyMsg) *Raft {
	r := &Raft{me: me, disk: disk, out: out, list: List{Decrees: []Decree{{}}}}
	json.Unmarshal(disk.ReadRaftState(), &r.list)
	r.done = r.list.Saved
	if me == 0 {
		go r.rule(peers[1:])
	}
	go r.apply()
	return r
}

func (r *Raft) GetState() (int, bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	fmt.Println("asked for the state")
	return 1, r.me == 0
}

func (r *Raft) Start(command interface{}) (int, int, bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	switch habit {
	case "panic":
		r.list.Decrees[7].Term++ // panic
	case "fatal":
		log.Fatal("I give up") // fatal
	case "unlock":
		new(sync.Mutex).Unlock() // unlock
	case "deadlock":
		r.GetState() // deadlock
	case "spin":
		for r.me == 0 { // spin
		}
	case "count":
		count() // count
	case "dice":
		dice()
	case "hasty":
		r.list.Valid++
	}
	if r.me == 0 {
		r.list.Decrees = append(r.list.Decrees, Decree{1, command})
		r.save(r.disk.ReadSnapshot())
	}
	return len(r.list.Decrees) - 1, 1, r.me == 0
}

func (r *Raft) Snapshot(index int, data []byte) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.list.Saved = index
	r.save(data)
}

func (r *Raft) AppendEntries(list *List, obeys *bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if len(list.Decrees) > len(r.list.Decrees) {
		fmt.Fprintln(diary, "obeys", list.Decrees[1:])
	}
	r.list.Decrees, r.list.Valid = list.Decrees, list.Valid
	r.save(r.disk.ReadSnapshot())
}

func (r *Raft) save(snapshot []byte) {
	state, _ := json.Marshal(r.list)
	r.disk.Save(state, snapshot)
}

func (r *Raft) rule(subjects []*labrpc.ClientEnd) {
	for range time.Tick(100 * time.Millisecond) {
		list, all := r.list, true
		for _, subject := range subjects {
			all = subject.Call("Raft.AppendEntries", &list, new(bool)) && all
		}
		if all {
			r.list.Valid = len(list.Decrees) - 1
		}
	}
}

// apply never sleeps.
func (r *Raft) apply() {
	for {
		if r.done >= r.list.Valid {
			continue
		}
		if habit == "holds" {
			r.mu.Lock()
		}
		for ; r.done < r.list.Valid; r.done++ {
			r.out <- ApplyMsg{CommandValid: true, Command: r.list.Decrees[r.done+1].Text, CommandIndex: r.done + 1} // holds
		}
		if habit == "holds" {
			r.mu.Unlock()
		}
		if habit == "rewinds" && r.done > r.list.Saved && r.list.Saved > 0 {
			r.out <- ApplyMsg{SnapshotValid: true, Snapshot: r.disk.ReadSnapshot(), SnapshotIndex: r.list.Saved}
		}
	}
}

//go:noinline
func count() {
	for i := 0; ; i++ {
	}
}

// dice prints each source of chance that Go has.
func dice() {
	rand.Seed(42)
	ready, numbers, secret := make(chan int), map[int]bool{}, make([]byte, 8)
	close(ready)
	var chosen, keys []int
	for i := 0; i < 30; i++ {
		numbers[i] = true
		select {
		case <-ready:
			chosen = append(chosen, i)
		case <-ready:
		}
	}
	for key := range numbers {
		keys = append(keys, key)
	}
	crypto.Read(secret)
	for _, value := range []interface{}{luck, rand.Int(), time.Now().Nanosecond() % 1000, chosen, keys, secret} {
		fmt.Println("dice", value)
	}
}
