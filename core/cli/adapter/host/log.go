// The terms of the log, from the slice of entries in the lab's Raft. When in doubt, no log is reported.

package host

import (
	"reflect"
	"slices"
	"strconv"
	"strings"
)

type logView struct {
	// slice is the path from the Raft to the entries, or nil, and term the path from an entry to its term.
	slice, term []int
	// dummies is the number of entries before index 1.
	dummies int
	// first is the index of the first term, and head the command there.
	first          int
	head           string
	terms, scratch []int
	changes        int
	isUnreported   bool
	// indexes has the index of each applied command, and measured the last result, while the log is measured.
	indexes  map[string]int
	measured string
}

var raftLog = logView{first: 1, indexes: map[string]int{}}

// find looks for the log, right after Make.
func (l *logView) find() {
	if doubt := l.locate(); doubt != "" {
		l.slice = nil
		if start.Starts == 1 && start.Server == start.Voters[0] {
			open.note = "raftlab does not see the logs, because " + doubt
		}
	}
	l.isUnreported = l.slice != nil && !measuresLog
}

func (l *logView) locate() (doubt string) {
	if hasSnapshots && keptEntries < 0 && !measuresLog {
		return "the index of the snapshot in the Persister does not show where their slices begin"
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
	// A part of the Raft can point back to it.
	if len(path) > 0 && of == reflect.TypeOf(raft) {
		return nil, ""
	}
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
		} else if isInteger(field.Type) && mayEndLog(field.Name) {
			length = field.Name
		} else if inner, innerLength := entrySlices(field.Type, field.Index); inner != nil {
			found, length = append(found, inner...), max(length, innerLength)
		}
	}
	return found, length
}

// mayEndLog returns true for a name such as logLength or lastIndex, but not for commitLength or timeoutLength.
func mayEndLog(name string) bool {
	isLength := strings.EqualFold(name, "length") || mentions(name, "length") && mentions(name, "log", "entr")
	return (isLength || mentions(name, "loglen", "logsize", "lastlogi", "lastindex", "logindex")) &&
		!mentions(name, "snap", "includ", "commit", "appl")
}

// termOfEntry returns the path to the term, or nil if the type is no entry.
func termOfEntry(entry reflect.Type) []int {
	var terms []reflect.StructField
	hasCommand := false
	for _, field := range fieldsOf(entry) {
		if field.Name == "CommandValid" || field.Name == "UseSnapshot" {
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
	if measuresLog {
		l.measure(entries)
		return
	}
	first, skipped := 1, l.dummies
	if hasSnapshots && disk.snapshotIndex > 0 {
		first, skipped = disk.snapshotIndex+1, keptEntries
	}
	head := commandAt(entries, skipped)
	if hasSnapshots && l.isHalfCompacted(first, head, entries.Len()-skipped) {
		return
	}
	terms := l.scratch[:0]
	for place := skipped; place < entries.Len(); place++ {
		term, entry := 0, reflect.Indirect(entries.Index(place))
		if entry.IsValid() {
			term = max(integer(entry.FieldByIndex(l.term)), 0)
		}
		// Some labs add their dummy entry after Make, and in some the first leader has term 0.
		if term > 0 || place > 0 || commandAt(entries, place) != "" {
			terms = append(terms, term)
		}
	}
	if l.scratch, l.head = terms, head; first != l.first || !slices.Equal(terms, l.terms) {
		// The simulator judges a vote by the log beside it.
		if state.hasUnreportedVote() {
			closeAnswer()
		}
		l.first, l.terms, l.scratch, l.isUnreported = first, terms, l.terms, true
		l.changes++
	}
}

// firstCommand returns the client's command after the dummy entry of the slice, or an empty text.
func (l *logView) firstCommand() string {
	if l.slice == nil {
		return ""
	}
	entries, err := reflect.ValueOf(raft).Elem().FieldByIndexErr(l.slice)
	if err != nil {
		return ""
	}
	return commandAt(entries, l.dummies)
}

// isHalfCompacted returns true between the two halves of a compaction: only one of slice and Persister has changed.
func (l *logView) isHalfCompacted(first int, head string, length int) bool {
	if l.head == "" {
		return false
	}
	if first == l.first {
		return head != l.head && first <= service.applied
	}
	return first > l.first && head == l.head && length >= len(l.terms)
}

func (l *logView) noteApplied(index int, command string) {
	if measuresLog {
		l.indexes[command] = index
	}
}

// measure tells raftlab in a note how many elements of the slice precede the entry after the snapshot. Only the
// student's code knows this, but an applied command shows it. The commands of this run are all different.
func (l *logView) measure(entries reflect.Value) {
	for place := range entries.Len() {
		index, isApplied := l.indexes[commandAt(entries, place)]
		kept := "kept=" + strconv.Itoa(place-(index-disk.snapshotIndex-1))
		if disk.snapshotIndex == 0 {
			// Some labs hide their no-ops from the service. The index of a snapshot is then no position in the log.
			isApplied, kept = isApplied && place-l.dummies+1 != index, "kept=unknown"
		}
		if isApplied && kept != l.measured {
			closeAnswer()
			l.measured, open.note = kept, kept
		}
	}
}

// commandAt returns the client's command in an element of the log, or an empty text.
func commandAt(entries reflect.Value, place int) string {
	if place >= entries.Len() {
		return ""
	}
	entry := reflect.Indirect(entries.Index(place))
	for field := 0; entry.IsValid() && field < entry.NumField(); field++ {
		if isClientCommand(entry.Field(field)) {
			return entry.Field(field).Elem().String()
		}
	}
	return ""
}

// report adds the log to the open answer, if it has changed.
func (l *logView) report() {
	if l.isUnreported {
		addField("log", append([]int{}, l.terms...))
		if l.first > 1 {
			addField("log_first", l.first)
		}
		l.isUnreported = false
	}
}
