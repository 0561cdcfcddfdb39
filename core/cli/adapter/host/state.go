// Term, role and vote, from GetState and from the messages.
//
// The simulator demands that a reported term or vote survives a crash. A server may forget what nobody has seen, so a
// term is reported only when it is in a message or on disk, and a vote only when it is in a message.

package host

import (
	"reflect"
	"runtime"
)

const follower, candidate, leader = "follower", "candidate", "leader"

// standing is the state in a report. The vote 0 is none, or one from before the restart.
type standing struct {
	term, vote int
	role       string
}

type serverState struct {
	standing
	reported   standing
	showsVotes bool
	// heard is the highest term from the disk or from another server. A higher term is the server's own election.
	heard int
	// observed is the last term from GetState, and writes the number of writes until then.
	observed, writes int
	// leader is the server that sends entries in this term, or 0.
	leader int
	// campaigns counts the signs of an election.
	campaigns int
	questions chan struct{}
}

var state = serverState{standing: standing{role: follower}, questions: make(chan struct{})}

// begin starts the goroutine that calls GetState, which blocks while the lab holds its lock.
func (s *serverState) begin() {
	s.showsVotes = showsVotes(reflect.ValueOf(raft))
	go func() {
		runtime.RaftlabObserve()
		watch(wait{function: "GetState"}, func() {
			term, _ := raft.GetState()
			s.enter(term)
			s.heard = term
		})
		for range s.questions {
			watch(wait{function: "GetState"}, func() { s.says(raft.GetState()) })
		}
	}()
}

// observe lets the goroutine call GetState. It returns false if the last call has not returned.
func (s *serverState) observe() bool {
	select {
	case s.questions <- struct{}{}:
		return true
	default:
		return false
	}
}

// says takes the result of GetState.
func (s *serverState) says(term int, isLeader bool) {
	if term < min(s.observed, s.term) {
		closeAnswer()
		s.standing = standing{term: max(term, 0), role: follower}
	}
	if term > s.observed && !s.showsVotes {
		s.campaigns++
	}
	if term > s.term && (isLeader || disk.writes > s.writes) {
		if s.enter(term); s.showsVotes && term > s.heard {
			s.role = candidate
		}
	}
	s.observed, s.writes = term, disk.writes
	if isLeader && term == s.term {
		s.votes(start.Server)
		s.role = leader
	} else if s.role == leader || s.term < term && term <= s.heard {
		s.role = follower
	}
}

// enter moves to a higher term. The votes and entries of the term before get an answer of their own.
func (s *serverState) enter(term int) {
	if term <= s.term {
		return
	}
	if s.reported.role != "" && (s.standing != s.reported || raftLog.isUnreported) {
		closeAnswer()
	}
	s.standing, s.leader = standing{term: term, role: follower}, 0
}

func (s *serverState) votes(server int) {
	if s.vote != server && s.hasUnreportedVote() {
		closeAnswer()
	}
	s.vote = server
}

func (s *serverState) hasUnreportedVote() bool {
	return s.vote != 0 && (s.vote != s.reported.vote || s.term != s.reported.term)
}

func (s *serverState) hears(message summary) {
	s.heard = max(s.heard, message.term)
}

// requests takes a request that this server sends.
func (s *serverState) requests(request summary) {
	s.enter(request.term)
	if request.isPreVote {
		s.campaigns++
	}
	if request.isVote && request.term == s.term && s.term > s.heard && s.vote == 0 {
		s.campaigns++
		s.role, s.vote = candidate, start.Server
	}
}

// replies takes a reply that this server sends.
func (s *serverState) replies(to int, request, reply summary) {
	if request.isPreVote || to == start.Server {
		return
	}
	s.enter(reply.term)
	if reply.agrees {
		s.enter(request.term)
	}
	// A reply with the present term was not written in an earlier one, so its vote is a mistake and not just late.
	grantsOutdated := request.isVote && reply.agrees && reply.term == s.term && 0 < request.term && request.term < s.term
	switch {
	case grantsOutdated:
		s.votes(to)
	case request.term != s.term && (request.isVote || request.term != 0):
	case request.isVote && reply.agrees:
		s.votes(to)
	case !request.isVote && s.role != leader:
		// GetState does not tell a candidate from a follower.
		if s.role == candidate && s.standing != s.reported {
			closeAnswer()
		}
		s.role, s.leader = follower, to
	}
}

// report adds the state to the open answer, if it has changed.
func (s *serverState) report() {
	isKnown := s.term > 0 || raft != nil && len(waits) == 0
	if s.standing == s.reported || !isKnown {
		return
	}
	addField("role", s.role)
	addField("term", s.term)
	isNewTerm := s.reported.role != "" && s.term > s.reported.term
	if s.showsVotes && (s.vote != 0 || isNewTerm || start.Starts == 1) {
		addField("vote", serverOrNil(s.vote))
	}
	s.reported = s.standing
}
