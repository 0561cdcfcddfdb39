// The connection to raftlab: reads inputs, calls Step, and writes the effects. There is nothing to change here.

package main

import (
	"bufio"
	"encoding/json"
	"io"
	"log"
	"os"
)

// Input is one input of raftlab. Type says which fields have a meaning: see PROTOCOL.md.
type Input struct {
	Type            string     `json:"type"`
	Server          int        `json:"server"`
	Voters          []int      `json:"voters"`
	Disk            Disk       `json:"disk"`
	ElectionTimeout [2]float64 `json:"election_timeout"`
	Heartbeat       float64    `json:"heartbeat"`
	From            int        `json:"from"`
	Message         Message    `json:"message"`
	Timer           string     `json:"timer"`
	ID              int        `json:"id"`
	Command         string     `json:"command"`
	Index           int        `json:"index"`
	Data            string     `json:"data"`
}

// Effect is an action that raftlab carries out. There is a function for each type.
type Effect struct {
	Type    string    `json:"type"`
	To      *int      `json:"to,omitempty"`
	Message *Message  `json:"message,omitempty"`
	Timer   *string   `json:"timer,omitempty"`
	Ms      []float64 `json:"ms,omitempty"`
	Index   *int      `json:"index,omitempty"`
	Command *string   `json:"command,omitempty"`
	Data    any       `json:"data,omitempty"`
	ID      *int      `json:"id,omitempty"`
	Leader  int       `json:"leader,omitempty"`
}

// Send sends a message to another server.
func Send(to int, message Message) Effect {
	return Effect{Type: "send", To: &to, Message: &message}
}

// SetTimer starts a timer, or starts it again. It fires after a time between two limits in milliseconds.
func SetTimer(timer string, from, to float64) Effect {
	return Effect{Type: "set_timer", Timer: &timer, Ms: []float64{from, to}}
}

// StopTimer stops a timer.
func StopTimer(timer string) Effect {
	return Effect{Type: "stop_timer", Timer: &timer}
}

// Write writes to disk. Later effects wait until the write is finished.
func Write(disk Disk) Effect {
	return Effect{Type: "write", Data: disk}
}

// Apply applies a committed command.
func Apply(index int, command string) Effect {
	return Effect{Type: "apply", Index: &index, Command: &command}
}

// Reject declines a request. The client then asks the leader; 0 if it is not known.
func Reject(id, leader int) Effect {
	return Effect{Type: "reject", ID: &id, Leader: leader}
}

// Answer answers a "read" or a "change".
func Answer(id int) Effect {
	return Effect{Type: "answer", ID: &id}
}

// Restore replaces the state machine by a snapshot.
func Restore(index int, data string) Effect {
	return Effect{Type: "restore", Index: &index, Data: data}
}

// Report is what raftlab checks after each step.
type Report struct {
	Role     string `json:"role"`
	Term     int    `json:"term"`
	Vote     *int   `json:"vote"` // nil: no vote
	Log      []int  `json:"log"`  // the term of each entry
	LogFirst int    `json:"log_first"`
	Note     string `json:"note,omitempty"`
}

// Output is the line that answers an input.
type Output struct {
	Report
	Effects  []Effect `json:"effects"`
	Supports []string `json:"supports,omitempty"`
}

func main() {
	lines := bufio.NewReader(os.Stdin)
	outputs := json.NewEncoder(os.Stdout)
	var server *Server
	for {
		line, err := lines.ReadBytes('\n')
		if err == io.EOF {
			return
		}
		if err != nil {
			log.Fatal(err)
		}
		var input Input
		if err := json.Unmarshal(line, &input); err != nil {
			log.Fatal(err)
		}
		if input.Type == "start" {
			server = Start(input)
		}
		effects := server.Step(input)
		if effects == nil {
			effects = []Effect{}
		}
		output := Output{Report: server.Report(), Effects: effects}
		if input.Type == "start" {
			output.Supports = append([]string{"restart"}, Supports...)
		}
		if err := outputs.Encode(output); err != nil {
			log.Fatal(err)
		}
	}
}
