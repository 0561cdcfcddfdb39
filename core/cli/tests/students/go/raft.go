// A server of a Raft cluster. PROTOCOL.md describes all inputs and effects.

package main

// Supports lists the optional inputs that this program handles.
var Supports = []string{"read", "change", "snapshot"}

// Entry is an entry of the log. It has a command, or a configuration, or nothing (the first entry of a new leader).
type Entry struct {
	Term    int     `json:"term"`
	Command *string `json:"command,omitempty"`
	Voters  []int   `json:"voters,omitempty"`
}

// Snapshot replaces the entries up to Index.
type Snapshot struct {
	Index  int    `json:"index"`
	Term   int    `json:"term"`
	Data   string `json:"data"`
	Voters []int  `json:"voters"`
}

// Disk has the values that must survive a crash (Figure 2). Step writes it before all other effects.
type Disk struct {
	Term     int      `json:"term"`
	Vote     int      `json:"vote"` // 0: no vote
	Log      []Entry  `json:"log"`  // the entries after the snapshot
	Snapshot Snapshot `json:"snapshot"`
}

// Message is a message between servers.
type Message struct {
	Type string `json:"type"`
	Term int    `json:"term"`

	// vote
	LastIndex int `json:"last_index,omitempty"`
	LastTerm  int `json:"last_term,omitempty"`

	// append
	PrevIndex int       `json:"prev_index,omitempty"`
	PrevTerm  int       `json:"prev_term,omitempty"`
	Entries   []Entry   `json:"entries,omitempty"`
	Commit    int       `json:"commit,omitempty"`
	Snapshot  *Snapshot `json:"snapshot,omitempty"`
	Round     int       `json:"round,omitempty"` // the reply has the same number

	// replies
	OK    bool `json:"ok,omitempty"`
	Match int  `json:"match,omitempty"` // the logs are equal up to this index
	Next  int  `json:"next,omitempty"`  // after a failure: the leader tries this index
}

// Read is a read that waits until the leader has confirmed that it is the leader.
type Read struct {
	id, index, round int
}

// Server is the state of a server.
type Server struct {
	Disk
	id              int
	firstVoters     []int
	electionTimeout [2]float64
	heartbeat       float64
	role            string
	leader          int // 0: not known
	commit, applied int
	leaderAlive     bool // heard from the leader within the shortest election timeout

	votes map[int]bool

	// on a leader
	next, match, acked map[int]int
	heard              map[int]bool
	round              int
	waiting            []int // reads that wait for the first commit of this term
	reads              []Read
	change             int // the request that changes the voters, 0: none
	changeIndex        int
	leaving            int

	effects []Effect
	dirty   bool
}

// Start returns the state of a server that starts, or restarts after a crash.
func Start(input Input) *Server {
	return &Server{
		Disk:            input.Disk,
		id:              input.Server,
		firstVoters:     input.Voters,
		electionTimeout: input.ElectionTimeout,
		heartbeat:       input.Heartbeat,
		role:            "follower",
		commit:          input.Disk.Snapshot.Index,
		applied:         input.Disk.Snapshot.Index,
	}
}

// Step changes the state of the server and returns the effects, in their order.
func (s *Server) Step(input Input) []Effect {
	s.effects, s.dirty = nil, false
	switch input.Type {
	case "start":
		if s.Snapshot.Index > 0 {
			s.do(Restore(s.Snapshot.Index, s.Snapshot.Data))
		}
		s.resetElectionTimer()
	case "timer":
		switch input.Timer {
		case "election":
			s.startElection()
		case "heartbeat":
			if s.role == "leader" {
				s.broadcast()
				s.do(SetTimer("heartbeat", s.heartbeat, s.heartbeat))
			}
		case "lease":
			s.leaderAlive = false
			if s.role == "leader" {
				s.leaderAlive = s.majority(func(v int) bool { return s.heard[v] })
				s.heard = map[int]bool{}
				s.resetLease()
			}
		}
	case "message":
		s.receive(input.From, input.Message)
	case "command":
		if s.role != "leader" {
			s.do(Reject(input.ID, s.leader))
			break
		}
		command := input.Command
		s.appendEntry(Entry{Term: s.Term, Command: &command})
	case "read":
		if s.role != "leader" {
			s.do(Reject(input.ID, s.leader))
			break
		}
		s.waiting = append(s.waiting, input.ID)
		s.startReads()
	case "change":
		s.changeVoters(input.ID, input.Voters)
	case "snapshot":
		s.takeSnapshot(input.Index, input.Data)
	}
	if s.dirty {
		return append([]Effect{Write(s.Disk)}, s.effects...)
	}
	return s.effects
}

func (s *Server) do(effect Effect) { s.effects = append(s.effects, effect) }

func (s *Server) resetElectionTimer() {
	s.do(SetTimer("election", s.electionTimeout[0], s.electionTimeout[1]))
}

func (s *Server) resetLease() {
	s.do(SetTimer("lease", s.electionTimeout[0], s.electionTimeout[0]))
}

// The log

func (s *Server) lastIndex() int { return s.Snapshot.Index + len(s.Log) }

func (s *Server) termAt(index int) int {
	if index == s.Snapshot.Index {
		return s.Snapshot.Term
	}
	return s.Log[index-s.Snapshot.Index-1].Term
}

// entriesFrom returns the entries from an index up to the end.
func (s *Server) entriesFrom(index int) []Entry { return s.Log[index-s.Snapshot.Index-1:] }

// config returns the latest configuration up to an index, and the index of its entry.
func (s *Server) config(upTo int) ([]int, int) {
	for i := upTo; i > s.Snapshot.Index; i-- {
		if e := s.Log[i-s.Snapshot.Index-1]; e.Voters != nil {
			return e.Voters, i
		}
	}
	if s.Snapshot.Index > 0 {
		return s.Snapshot.Voters, s.Snapshot.Index
	}
	return s.firstVoters, 0
}

// voters returns the configuration that counts: the latest one in the log, committed or not (§6).
func (s *Server) voters() []int {
	voters, _ := s.config(s.lastIndex())
	return voters
}

func contains(list []int, x int) bool {
	for _, y := range list {
		if x == y {
			return true
		}
	}
	return false
}

// majority counts this server without asking the function.
func (s *Server) majority(has func(int) bool) bool {
	n, voters := 0, s.voters()
	for _, v := range voters {
		if v == s.id || has(v) {
			n++
		}
	}
	return n > len(voters)/2
}

// Elections

func (s *Server) startElection() {
	voters, index := s.config(s.lastIndex())
	if s.role == "leader" {
		return
	}
	s.leader = 0 // clients do not ask a leader that is silent
	if len(voters) == 0 {
		return
	}
	if !contains(voters, s.id) && index <= s.commit {
		return // this server has left the cluster
	}
	s.role = "candidate"
	s.Term++
	s.Vote = s.id
	s.dirty = true
	s.votes = map[int]bool{}
	s.resetElectionTimer()
	for _, v := range voters {
		if v != s.id {
			s.do(Send(v, Message{Type: "vote", Term: s.Term, LastIndex: s.lastIndex(), LastTerm: s.termAt(s.lastIndex())}))
		}
	}
	s.countVotes()
}

func (s *Server) countVotes() {
	if s.role != "candidate" || !s.majority(func(v int) bool { return s.votes[v] }) {
		return
	}
	s.role = "leader"
	s.leader = s.id
	s.leaderAlive = true
	s.next, s.match, s.acked = map[int]int{}, map[int]int{}, map[int]int{}
	s.heard = map[int]bool{}
	s.waiting, s.reads, s.change, s.leaving = nil, nil, 0, 0
	for _, v := range s.voters() {
		s.next[v] = s.lastIndex() + 1
	}
	s.do(StopTimer("election"))
	s.do(SetTimer("heartbeat", s.heartbeat, s.heartbeat))
	s.resetLease()
	s.appendEntry(Entry{Term: s.Term})
}

// stepDown makes this server a follower in this term or a later one.
func (s *Server) stepDown(term int) {
	if term > s.Term {
		s.Term = term
		s.Vote = 0
		s.leader = 0
		s.dirty = true
	}
	if s.role == "leader" {
		s.do(StopTimer("heartbeat"))
		s.resetElectionTimer()
		for _, id := range s.waiting {
			s.do(Reject(id, 0))
		}
		for _, r := range s.reads {
			s.do(Reject(r.id, 0))
		}
		if s.change != 0 {
			s.do(Reject(s.change, 0))
		}
		s.waiting, s.reads, s.change = nil, nil, 0
	}
	s.role = "follower"
}

// Messages

func (s *Server) receive(from int, m Message) {
	if m.Type == "vote" && s.leaderAlive && !contains(s.voters(), from) {
		return // a server that has left the cluster does not disturb the leader (§6)
	}
	if m.Term > s.Term {
		s.stepDown(m.Term)
	}
	switch m.Type {
	case "vote":
		last := s.lastIndex()
		upToDate := m.LastTerm > s.termAt(last) || m.LastTerm == s.termAt(last) && m.LastIndex >= last
		ok := m.Term == s.Term && (s.Vote == 0 || s.Vote == from) && upToDate
		if ok {
			s.Vote = from
			s.dirty = true
			s.resetElectionTimer()
		}
		s.do(Send(from, Message{Type: "vote-reply", Term: s.Term, OK: ok}))
	case "vote-reply":
		if m.Term == s.Term && m.OK && s.role == "candidate" {
			s.votes[from] = true
			s.countVotes()
		}
	case "append", "snapshot":
		reply := Message{Type: m.Type + "-reply", Round: m.Round}
		if m.Term == s.Term {
			s.stepDown(m.Term)
			s.leader = from
			s.leaderAlive = true
			s.resetElectionTimer()
			s.resetLease()
			if m.Type == "append" {
				s.receiveEntries(m, &reply)
			} else {
				s.receiveSnapshot(*m.Snapshot, &reply)
			}
		}
		reply.Term = s.Term
		s.do(Send(from, reply))
	case "append-reply", "snapshot-reply":
		if m.Term != s.Term || s.role != "leader" {
			return
		}
		s.heard[from] = true
		s.acked[from] = max(s.acked[from], m.Round)
		if m.OK {
			s.match[from] = max(s.match[from], m.Match)
			s.next[from] = s.match[from] + 1
			s.advanceCommit()
			if m.Type == "snapshot-reply" && s.role == "leader" {
				s.sendEntries(from)
			}
		} else {
			s.next[from] = max(s.match[from]+1, m.Next)
			s.sendEntries(from)
		}
		s.answerReads()
	}
}

func (s *Server) receiveEntries(m Message, reply *Message) {
	first := s.Snapshot.Index
	if m.PrevIndex > s.lastIndex() {
		reply.Next = s.lastIndex() + 1
		return
	}
	if m.PrevIndex > first && s.termAt(m.PrevIndex) != m.PrevTerm {
		// Skip all entries of this term.
		i := m.PrevIndex
		for i > first+1 && s.termAt(i-1) == s.termAt(m.PrevIndex) {
			i--
		}
		reply.Next = i
		return
	}
	for i, e := range m.Entries {
		index := m.PrevIndex + 1 + i
		if index <= first || index <= s.lastIndex() && s.termAt(index) == e.Term {
			continue
		}
		s.Log = append(s.Log[:index-first-1:index-first-1], m.Entries[i:]...)
		s.dirty = true
		break
	}
	reply.OK = true
	reply.Match = m.PrevIndex + len(m.Entries)
	s.commit = max(s.commit, min(m.Commit, reply.Match))
	s.apply()
}

func (s *Server) receiveSnapshot(snapshot Snapshot, reply *Message) {
	reply.OK = true
	reply.Match = snapshot.Index
	if snapshot.Index <= s.commit {
		return
	}
	if snapshot.Index <= s.lastIndex() && s.termAt(snapshot.Index) == snapshot.Term {
		s.Log = s.entriesFrom(snapshot.Index + 1)
	} else {
		s.Log = nil
	}
	s.Snapshot = snapshot
	s.dirty = true
	s.commit, s.applied = snapshot.Index, snapshot.Index
	s.do(Restore(snapshot.Index, snapshot.Data))
}

func (s *Server) takeSnapshot(index int, data string) {
	if index <= s.Snapshot.Index {
		return
	}
	voters, _ := s.config(index)
	snapshot := Snapshot{Index: index, Term: s.termAt(index), Data: data, Voters: voters}
	s.Log = s.entriesFrom(index + 1)
	s.Snapshot = snapshot
	s.dirty = true
}

// The leader

func (s *Server) appendEntry(e Entry) {
	s.Log = append(s.Log, e)
	s.dirty = true
	s.broadcast()
	s.advanceCommit()
}

func (s *Server) broadcast() {
	for _, v := range s.voters() {
		if v != s.id {
			s.sendEntries(v)
		}
	}
}

func (s *Server) sendEntries(to int) {
	next := s.next[to]
	if next <= s.Snapshot.Index {
		snapshot := s.Snapshot
		s.do(Send(to, Message{Type: "snapshot", Term: s.Term, Snapshot: &snapshot, Round: s.round}))
		return
	}
	s.do(Send(to, Message{Type: "append", Term: s.Term, PrevIndex: next - 1, PrevTerm: s.termAt(next - 1),
		Entries: s.entriesFrom(next), Commit: s.commit, Round: s.round}))
}

func (s *Server) advanceCommit() {
	for n := s.lastIndex(); n > s.commit && s.termAt(n) == s.Term; n-- {
		if s.majority(func(v int) bool { return s.match[v] >= n }) {
			s.commit = n
			s.apply()
			s.startReads()
			s.finishChange()
			return
		}
	}
}

func (s *Server) apply() {
	for s.applied < s.commit {
		s.applied++
		if e := s.Log[s.applied-s.Snapshot.Index-1]; e.Command != nil {
			s.do(Apply(s.applied, *e.Command))
		}
	}
}

// Reads (§8)

// startReads notes the commit index for new reads, and sends heartbeats.
func (s *Server) startReads() {
	if len(s.waiting) == 0 || s.termAt(s.commit) != s.Term {
		return
	}
	s.round++
	for _, id := range s.waiting {
		s.reads = append(s.reads, Read{id, s.commit, s.round})
	}
	s.waiting = nil
	s.broadcast()
	s.answerReads()
}

func (s *Server) answerReads() {
	for len(s.reads) > 0 {
		r := s.reads[0]
		if s.applied < r.index || !s.majority(func(v int) bool { return s.acked[v] >= r.round }) {
			return
		}
		s.do(Answer(r.id))
		s.reads = s.reads[1:]
	}
}

// Membership (§6, thesis §4)

func (s *Server) changeVoters(id int, voters []int) {
	old, index := s.config(s.lastIndex())
	// One change at a time, and only after a commit in this term.
	if s.role != "leader" || index > s.commit || s.termAt(s.commit) != s.Term {
		s.do(Reject(id, s.leader))
		return
	}
	joining, leaving := 0, 0
	different := 0
	for _, v := range voters {
		if !contains(old, v) {
			joining = v
			different++
		}
	}
	for _, v := range old {
		if !contains(voters, v) {
			leaving = v
			different++
		}
	}
	if different == 0 {
		s.do(Answer(id))
		return
	}
	if different > 1 {
		s.do(Reject(id, s.leader))
		return
	}
	if joining != 0 {
		s.next[joining] = s.lastIndex() + 1
		s.match[joining] = 0
	}
	s.change, s.changeIndex, s.leaving = id, s.lastIndex()+1, leaving
	s.appendEntry(Entry{Term: s.Term, Voters: voters})
}

func (s *Server) finishChange() {
	if s.change == 0 || s.changeIndex > s.commit {
		return
	}
	s.do(Answer(s.change))
	s.change = 0
	if s.leaving == s.id {
		s.broadcast() // the others learn that the change is committed
		s.stepDown(s.Term)
	} else if s.leaving != 0 {
		s.sendEntries(s.leaving)
	}
}

// Report returns what raftlab checks after each step.
func (s *Server) Report() Report {
	terms := make([]int, len(s.Log))
	for i, entry := range s.Log {
		terms[i] = entry.Term
	}
	report := Report{Role: s.role, Term: s.Term, Log: terms, LogFirst: s.Snapshot.Index + 1}
	if s.Vote != 0 {
		report.Vote = &s.Vote
	}
	return report
}
