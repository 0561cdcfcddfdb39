// Inputs and answers as lines of JSON: see PROTOCOL.md.

package host

import (
	"bufio"
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"strconv"
	"syscall"
)

type input struct {
	Type    string      `json:"type"`
	Now     float64     `json:"now"`
	Server  int         `json:"server"`
	Voters  []int       `json:"voters"`
	Seed    uint64      `json:"seed"`
	Starts  uint64      `json:"starts"`
	From    int         `json:"from"`
	ID      uint64      `json:"id"`
	Command string      `json:"command"`
	Index   int         `json:"index"`
	Data    string      `json:"data"`
	Disk    diskContent `json:"disk"`
	Message struct {
		Opaque packet `json:"opaque"`
	} `json:"message"`
}

var (
	inputs = bufio.NewReader(os.Stdin)
	// The runtime sends everything that is written to descriptor 1 to standard error.
	answers, _ = syscall.Dup(1)
)

// readInput returns the next input, or ends the process.
func readInput() input {
	line, err := inputs.ReadBytes('\n')
	if err != nil {
		syscall.Exit(0)
	}
	// Most inputs are wake-ups.
	if rest, isWake := bytes.CutPrefix(line, []byte(`{"type":"wake","now":`)); isWake {
		if now, err := strconv.ParseFloat(string(bytes.TrimRight(rest, "}\n")), 64); err == nil {
			return input{Type: "wake", Now: now}
		}
	}
	var in input
	if err := json.Unmarshal(line, &in); err != nil {
		fail("The adapter cannot read its input: %v", err)
	}
	return in
}

// answer collects an answer as JSON, with a comma before each effect and each field.
type answer struct {
	effects, fields []byte
	note            string
}

var (
	// open is the answer that gets new effects.
	open answer
	// closed are complete answers that wait for an input. An answer has one term, but a step can go through several.
	closed []answer
)

func addEffect(format string, values ...any) {
	open.effects = fmt.Appendf(append(open.effects, ','), format, values...)
}

func addField(name string, value any) {
	open.fields = fmt.Appendf(open.fields, `,"%s":%s`, name, asJSON(value))
}

// closeAnswer completes the open answer with the state of the server.
func closeAnswer() {
	state.report()
	raftLog.report()
	if open.note != "" {
		addField("note", open.note)
	}
	if len(open.effects)+len(open.fields) > 0 {
		closed, open = append(closed, open), answer{}
	}
}

// sendAnswer writes the oldest closed answer, or an empty one. wake is in milliseconds.
func sendAnswer(wake float64) {
	var next answer
	if len(closed) > 0 {
		next, closed = closed[0], closed[1:]
	}
	effects := bytes.TrimPrefix(next.effects, []byte(","))
	writeLine(fmt.Appendf(nil, `{"effects":[%s]%s%s,"wake":%v}`, effects, next.fields, inspect(), wake))
}

// The kinds of faults that raftlab tells apart: see suite/lab/watch.rs.
const wrongStart, badSnapshot, badMessage = "wrong start", "bad snapshot", "bad message"

// fail ends the test with a sentence.
func fail(format string, values ...any) {
	failAs("", format, values...)
}

// failAs also names the kind of fault.
func failAs(kind, format string, values ...any) {
	writeLine(fmt.Appendf(nil, `{"fatal":%s,"kind":%q}`, asJSON(fmt.Sprintf(format, values...)), kind))
	syscall.Exit(1)
}

func writeLine(line []byte) {
	for line = append(line, '\n'); len(line) > 0; {
		written, err := syscall.Write(answers, line)
		if err != nil && err != syscall.EINTR {
			syscall.Exit(0)
		}
		line = line[max(written, 0):]
	}
}

// asJSON returns a value as JSON, or null if JSON cannot describe it.
func asJSON(value any) []byte {
	if text, err := json.Marshal(value); err == nil {
		return text
	}
	return []byte("null")
}
