// The meaning of a request or reply, whatever the student has called its fields.

package host

import (
	"reflect"
	"slices"
	"strings"
)

type summary struct {
	// term is the sender's term, or 0 if it is unknown.
	term int
	// isVote and isPreVote exclude each other.
	isVote, isPreVote bool
	// agrees is true for a reply that grants the vote or accepts the entries.
	agrees bool
}

// layout has the paths to the fields of a message. A path is nil if the field is missing or in doubt.
type layout struct{ term, agrees, preVote []int }

var layouts = map[reflect.Type]layout{}

func summarize(method string, message any) (found summary) {
	value := reflect.ValueOf(message)
	for value.Kind() == reflect.Pointer {
		value = value.Elem()
	}
	if value.Kind() != reflect.Struct {
		return found
	}
	fields := layoutOf(value.Type())
	isTrue := func(path []int) bool { return path != nil && value.FieldByIndex(path).Bool() }
	// A pre-vote names a term in which nobody is yet (thesis §9.6).
	if mentions(method, "prevote") || isTrue(fields.preVote) {
		return summary{isPreVote: true}
	}
	if fields.term != nil {
		found.term = integer(value.FieldByIndex(fields.term))
	}
	found.isVote, found.agrees = mentions(method, "vote"), isTrue(fields.agrees)
	return found
}

func layoutOf(message reflect.Type) layout {
	found, isKnown := layouts[message]
	if isKnown {
		return found
	}
	var terms, flags []reflect.StructField
	for _, field := range fieldsOf(message) {
		isFlag := field.Type.Kind() == reflect.Bool
		switch {
		case isFlag && mentions(field.Name, "prevote", "ispre") || isFlag && field.Name == "Pre":
			found.preVote = field.Index
		case isFlag && !mentions(field.Name, "reject", "refus", "den", "fail", "not"):
			flags = append(flags, field)
		case isInteger(field.Type) && mentions(field.Name, "term") &&
			!mentions(field.Name, "last", "prev", "log", "conflict", "xterm", "index", "snap"):
			terms = append(terms, field)
		}
	}
	found.term = only(terms, func(name string) bool { return name == "Term" })
	found.agrees = only(flags, func(name string) bool { return mentions(name, "grant", "success") })
	layouts[message] = found
	return found
}

// showsVotes returns true if the messages of a Raft tell for whom it votes, and in which term.
func showsVotes(raft reflect.Value) (shows bool) {
	for place := range raft.NumMethod() {
		name, method := raft.Type().Method(place).Name, raft.Method(place).Type()
		if mentions(name, "vote") && !mentions(name, "prevote") && isHandler(method) {
			shows = shows || layoutOf(method.In(0)).term != nil && layoutOf(method.In(1)).agrees != nil
		}
	}
	return shows
}

// only returns the path to the only field, or else to the only one with a likely name, or nil.
func only(fields []reflect.StructField, isLikely func(name string) bool) []int {
	if len(fields) > 1 {
		fields = slices.DeleteFunc(fields, func(field reflect.StructField) bool { return !isLikely(field.Name) })
	}
	if len(fields) != 1 {
		return nil
	}
	return fields[0].Index
}

// fieldsOf returns the fields of a struct or of a pointer to one, with those of embedded structs.
func fieldsOf(of reflect.Type) []reflect.StructField {
	if of.Kind() == reflect.Pointer {
		of = of.Elem()
	}
	if of.Kind() != reflect.Struct {
		return nil
	}
	return slices.DeleteFunc(reflect.VisibleFields(of), func(field reflect.StructField) bool {
		_, behindPointer := reflect.Zero(of).FieldByIndexErr(field.Index)
		return behindPointer != nil
	})
}

func mentions(name string, words ...string) bool {
	name = strings.ToLower(name)
	return slices.ContainsFunc(words, func(word string) bool { return strings.Contains(name, word) })
}

func isInteger(of reflect.Type) bool {
	return reflect.Int <= of.Kind() && of.Kind() <= reflect.Uint64
}

func integer(value reflect.Value) int {
	if value.CanUint() {
		return int(value.Uint())
	}
	return int(value.Int())
}
