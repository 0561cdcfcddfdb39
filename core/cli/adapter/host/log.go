// The terms of the log, from the slice of entries in the lab's Raft. When in doubt, no log is reported.

package host

import (
	"reflect"
	"slices"
	"strings"
)

type logView struct {
	// slice is the path from the Raft to the entries, or nil, and term the path from an entry to its term.
	slice, term []int
	// dummies is the number of entries before index 1.
	dummies        int
	terms, scratch []int
	changes        int
	isUnreported   bool
}

var raftLog logView

// find looks for the log, right after Make.
func (l *logView) find() {
	if doubt := l.locate(); doubt != "" {
		l.slice = nil
		if start.Starts == 1 && start.Server == start.Voters[0] {
			open.note = "raftlab does not see the logs, because " + doubt
		}
	}
	l.isUnreported = l.slice != nil
}

func (l *logView) locate() (doubt string) {
	if hasSnapshots {
		return "only your code knows their first index after a snapshot"
	}
	root := reflect.TypeOf(raft)
	found, length := entrySlices(root, nil)
	if l.slice = only(found, func(name string) bool { return mentions(name, "log") }); l.slice == nil {
		return "your Raft has not exactly one slice of entries with a term and a command"
	}
	if length != "" {
		return "the field " + length + " may end a log before the end of its slice"
	}
	l.term = termOfEntry(root.Elem().FieldByIndex(l.slice).Type.Elem())
	entries, err := reflect.ValueOf(raft).Elem().FieldByIndexErr(l.slice)
	if l.dummies = start.Disk.State.Opaque.Dummies; err == nil && len(start.Disk.State.Opaque.Bytes) == 0 {
		l.dummies = entries.Len()
	}
	if err != nil || l.dummies > 1 {
		return "a new log is neither empty nor a single dummy entry"
	}
	return ""
}

// entrySlices returns the slices of entries in a struct and in the lab's structs inside it, and the name of a field
// beside them that looks like a length.
func entrySlices(of reflect.Type, path []int) (found []reflect.StructField, length string) {
	if of.Kind() == reflect.Pointer {
		of = of.Elem()
	}
	if of.Kind() != reflect.Struct || len(path) > 2 || !strings.HasPrefix(of.PkgPath(), "lab/") {
		return nil, ""
	}
	for place := range of.NumField() {
		field := of.Field(place)
		field.Index = append(slices.Clone(path), place)
		if field.Type.Kind() == reflect.Slice && termOfEntry(field.Type.Elem()) != nil {
			found = append(found, field)
		} else if isInteger(field.Type) && mentions(field.Name, "loglen", "length", "logsize", "lastlogi", "lastindex", "logindex") &&
			!mentions(field.Name, "snap") {
			length = field.Name
		} else if inner, innerLength := entrySlices(field.Type, field.Index); inner != nil {
			found, length = append(found, inner...), max(length, innerLength)
		}
	}
	return found, length
}

// termOfEntry returns the path to the term, or nil if the type is no entry.
func termOfEntry(entry reflect.Type) []int {
	var terms []reflect.StructField
	hasCommand := false
	for _, field := range fieldsOf(entry) {
		if field.Name == "CommandValid" {
			return nil
		}
		hasCommand = hasCommand || field.Type.Kind() == reflect.Interface
		if isInteger(field.Type) && mentions(field.Name, "term") {
			terms = append(terms, field)
		}
	}
	if !hasCommand {
		return nil
	}
	return only(terms, func(name string) bool { return name == "Term" })
}

// look reads the log.
func (l *logView) look() {
	if l.slice == nil {
		return
	}
	entries, err := reflect.ValueOf(raft).Elem().FieldByIndexErr(l.slice)
	if err != nil {
		return
	}
	terms := l.scratch[:0]
	for place := l.dummies; place < entries.Len(); place++ {
		term, entry := 0, reflect.Indirect(entries.Index(place))
		if entry.IsValid() {
			term = max(integer(entry.FieldByIndex(l.term)), 0)
		}
		// Some labs add their dummy entry after Make, and in some the first leader has term 0.
		if term > 0 || place > 0 || entry.IsValid() && hasClientCommand(entry) {
			terms = append(terms, term)
		}
	}
	if l.scratch = terms; !slices.Equal(terms, l.terms) {
		// The simulator judges a vote by the log beside it.
		if state.hasUnreportedVote() {
			closeAnswer()
		}
		l.terms, l.scratch, l.isUnreported = terms, l.terms, true
		l.changes++
	}
}

func hasClientCommand(entry reflect.Value) bool {
	for place := range entry.NumField() {
		if isClientCommand(entry.Field(place)) {
			return true
		}
	}
	return false
}

// report adds the log to the open answer, if it has changed.
func (l *logView) report() {
	if l.isUnreported {
		addField("log", append([]int{}, l.terms...))
		l.isUnreported = false
	}
}
