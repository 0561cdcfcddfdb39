// A server of a Raft cluster. Write Step. PROTOCOL.md describes all inputs and effects.

package main

// Supports lists the optional inputs that this program handles: "read", "change", "snapshot".
var Supports = []string{}

// Entry is an entry of the log.
type Entry struct {
	Term    int    `json:"term"`
	Command string `json:"command"`
}

// Disk has the values that must survive a crash (Figure 2). Write it before you send a message that needs them.
type Disk struct {
	Term int     `json:"term"`
	Vote int     `json:"vote"` // 0: no vote
	Log  []Entry `json:"log"`
}

// Message is a message between servers. Add the fields that you need.
type Message struct {
	Type string `json:"type"`
	Term int    `json:"term"`
}

// Server is the state of a server.
type Server struct {
	Disk
	id              int
	voters          []int
	electionTimeout [2]float64
	heartbeat       float64
	role            string
}

// Start returns the state of a server that starts, or restarts after a crash.
func Start(input Input) *Server {
	return &Server{
		Disk:            input.Disk,
		id:              input.Server,
		voters:          input.Voters,
		electionTimeout: input.ElectionTimeout,
		heartbeat:       input.Heartbeat,
		role:            "follower",
	}
}

// Step changes the state of the server and returns the effects, in their order.
func (s *Server) Step(input Input) []Effect {
	var effects []Effect
	switch input.Type {
	case "start":
		effects = append(effects, SetTimer("election", s.electionTimeout[0], s.electionTimeout[1]))
	case "timer":
		// input.Timer is the name of the timer. "election": start an election (§5.2).
	case "message":
		// input.From is the sender, and input.Message is what it sent.
	case "command":
		// A leader appends input.Command to its log and applies it when it is committed (§5.3).
		effects = append(effects, Reject(input.ID, 0))
	}
	return effects
}

// Report returns what raftlab checks after each step.
func (s *Server) Report() Report {
	terms := make([]int, len(s.Log))
	for i, entry := range s.Log {
		terms[i] = entry.Term
	}
	report := Report{Role: s.role, Term: s.Term, Log: terms, LogFirst: 1}
	if s.Vote != 0 {
		report.Vote = &s.Vote
	}
	return report
}
