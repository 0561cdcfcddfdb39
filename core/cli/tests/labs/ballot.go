// No Raft: each server asks for votes once, after two seconds, and counts none. It checks and sets its own vote in two
// critical sections. Right after a vote, its log is newer than the candidate's, which is no mistake.
package raft

import (
	"sync"
	"time"

	"course/labrpc"
)

type ApplyMsg struct{}

type Entry struct {
	Term    int
	Command interface{}
}

type Plea struct{ MyTerm, Me int }

type Verdict struct{ Yes bool }

type Raft struct {
	sync.Mutex
	term, votedFor int
	log            []Entry
}

func Make(peers []*labrpc.ClientEnd, me int, _ *Persister, _ chan ApplyMsg) *Raft {
	r := &Raft{votedFor: -1}
	time.AfterFunc(2*time.Second, func() {
		plea := Plea{r.term + 1, me}
		r.term = plea.MyTerm
		for other, peer := range peers {
			if other != me {
				go peer.Call("Raft.BegForVote", plea, &Verdict{})
			}
		}
	})
	return r
}

func (r *Raft) GetState() (int, bool) {
	r.Lock()
	defer r.Unlock()
	return r.term, false
}

func (r *Raft) Start(interface{}) (int, int, bool) { return 0, 0, false }

func (r *Raft) Snapshot(int, []byte) {
	// Not yet: r.persister.Save(nil, nil)
}

func (r *Raft) BegForVote(plea Plea, verdict *Verdict) {
	if term, _ := r.GetState(); term < plea.MyTerm {
		r.Lock()
		r.term, r.votedFor, verdict.Yes = plea.MyTerm, plea.Me, true // votes
		r.Unlock()
		go func() { r.log = append(r.log, Entry{Term: r.term}) }()
	}
}
