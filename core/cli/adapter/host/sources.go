// The lines of the student's code that change a field, call a peer, save, or send on applyCh.

package host

import (
	"path"
	"reflect"
	"runtime"
	"slices"
	"strconv"
	"strings"
)

// The names of the effects among the sources of an answer. No field has such a name.
const sendSource, writeSource, applySource = "(send)", "(write)", "(apply)"

// stack has the innermost calls of a goroutine, with room for those of the adapter.
type stack [8]uintptr

type source struct {
	what  string
	stack stack
}

var (
	// sources has the latest line for each field and effect since the last answer, in the order of their execution.
	sources  []source
	lastSave stack
	// senders are the goroutines that wait to send on applyCh, in their order.
	senders []stack
)

func callers() (found stack) {
	runtime.Callers(3, found[:])
	return found
}

func addSource(what string, from stack) {
	if isInspected {
		sources = slices.DeleteFunc(sources, func(earlier source) bool { return earlier.what == what })
		sources = append(sources, source{what, from})
	}
}

// Assigns notes that the caller assigns to a field.
func Assigns(field string) {
	if isInspected {
		addSource(field, callers())
	}
}

// Saves notes that the caller saves in the Persister.
func Saves() {
	lastSave = callers()
	disk.noteSave()
	addSource(writeSource, lastSave)
}

// Sends notes that the caller sends on a channel, if this is applyCh.
func Sends(channel any) {
	if value := reflect.ValueOf(channel); value.Kind() == reflect.Chan && value.Pointer() == service.applyCh {
		senders = append(senders, callers())
	}
}

// takeSender returns the calls of the goroutine whose ApplyMsg has just arrived. A send in a select has none.
func takeSender() (sender stack) {
	if len(senders) > 0 {
		sender, senders = senders[0], senders[1:]
	}
	addSource(applySource, sender)
	return sender
}

// describe returns the innermost line of the student's code and its caller, or an empty text.
func (s stack) describe() string {
	var places []string
	frames := runtime.CallersFrames(s[:])
	for frame, _ := frames.Next(); frame.PC != 0 && len(places) < 2; frame, _ = frames.Next() {
		if file, isOfLab := labFile(frame); isOfLab && !strings.Contains(frame.Function, ".gowrap") {
			places = append(places, file+":"+strconv.Itoa(frame.Line)+" in "+functionName(frame.Function))
		}
	}
	return strings.Join(places, ", called at ")
}

// asLine returns the description as a further line of an error, or an empty text.
func (s stack) asLine(action string) string {
	if place := s.describe(); place != "" {
		return "\n    " + place + ": " + action
	}
	return ""
}

// labFile returns the path of a call's file in the student's folder, and false for any other code.
func labFile(frame runtime.Frame) (string, bool) {
	file, isOfLab := strings.CutPrefix(frame.File, "lab/")
	return file, isOfLab && !strings.Contains(file, "raftlab")
}

// functionName returns "ticker" for "lab/raft.(*Raft).ticker.func1".
func functionName(qualified string) string {
	parts := strings.Split(path.Base(qualified), ".")[1:]
	isClosure := func(part string) bool {
		number := strings.TrimPrefix(strings.TrimPrefix(part, "func"), "deferwrap")
		return strings.Trim(number, "0123456789") == ""
	}
	for len(parts) > 1 && isClosure(parts[len(parts)-1]) {
		parts = parts[:len(parts)-1]
	}
	return parts[len(parts)-1]
}
