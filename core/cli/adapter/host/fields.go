// The fields of the student's Raft as texts, for the page and for the report of a failure.
//
// An inspected run must equal the same run without inspection. So this code calls no method of the student, and it uses
// no map, fmt or json: their caches draw random numbers when they are created.

package host

import (
	"reflect"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"time"
)

const (
	maxFields = 64
	// maxDepth limits the nesting of structs and lists, and so ends a cycle of pointers.
	maxDepth = 4
	// A list shows its last maxElements elements, and of structs only maxStructs.
	maxElements, maxStructs = 16, 6
	maxValueBytes           = 400
)

// pair is a name with its text.
type pair [2]string

// reportedFields has the values that the simulator knows.
var reportedFields []pair

// inspect returns the keys "fields" and "sources" of an answer, for all that has changed since the last one.
func inspect() (keys []byte) {
	if !isInspected || raft == nil {
		return nil
	}
	var fields, changed, places []pair
	runtime.RaftlabKeepRandom(func() { fields = appendFields(nil, "", reflect.ValueOf(raft), 0) })
	for _, field := range fields {
		if !slices.Contains(reportedFields, field) {
			changed = append(changed, field)
		}
	}
	for _, this := range sources {
		name := this.what
		if !strings.HasPrefix(name, "(") {
			at := slices.IndexFunc(changed, func(field pair) bool { return strings.HasSuffix("."+field[0], "."+name) })
			if at < 0 {
				continue
			}
			name = changed[at][0]
		}
		if place := this.stack.describe(); place != "" {
			places = append(places, pair{name, place})
		}
	}
	reportedFields, sources = fields, sources[:0]
	return appendPairs(appendPairs(nil, "fields", changed), "sources", places)
}

// appendFields adds the fields of a struct. Those of the student's structs inside it get names such as "log.entries".
func appendFields(fields []pair, prefix string, value reflect.Value, depth int) []pair {
	if value = reflect.Indirect(value); value.Kind() != reflect.Struct {
		return fields
	}
	for place := 0; place < value.NumField() && len(fields) < maxFields; place++ {
		name, field := prefix+value.Type().Field(place).Name, value.Field(place)
		inner := reflect.Indirect(field)
		switch {
		case !isShown(field.Type(), 0) || field.Type() == reflect.TypeOf(raft):
		case inner.Kind() == reflect.Struct && isOfStudent(inner.Type()) && depth < 2:
			fields = appendFields(fields, name+".", inner, depth+1)
		case hasStructPerPeer(field):
			fields = appendColumns(fields, name+".", field)
		default:
			fields = append(fields, pair{name, shortened(describeValue(field, 0))})
		}
	}
	return fields
}

func hasStructPerPeer(list reflect.Value) bool {
	if list.Kind() != reflect.Slice || list.Len() != len(start.Voters) {
		return false
	}
	element := list.Type().Elem()
	return element.Kind() == reflect.Struct && isOfStudent(element) && termOfEntry(element) == nil
}

// appendColumns adds a list for each field of such structs, as if the Raft had the lists nextIndex and matchIndex.
func appendColumns(fields []pair, prefix string, list reflect.Value) []pair {
	for place := 0; place < list.Type().Elem().NumField() && len(fields) < maxFields; place++ {
		if column := list.Type().Elem().Field(place); isShown(column.Type, 0) {
			var values []string
			for peer := range list.Len() {
				values = append(values, describeValue(list.Index(peer).Field(place), 1))
			}
			fields = append(fields, pair{prefix + column.Name, shortened("[" + strings.Join(values, " ") + "]")})
		}
	}
	return fields
}

func isOfStudent(of reflect.Type) bool {
	name, isOfLab := strings.CutPrefix(of.PkgPath(), "lab/")
	return isOfLab && name != "labrpc" && !strings.HasPrefix(name, "raftlab") && of.Name() != "Persister"
}

// isShown returns false for locks, channels, timers, peers and the like, and for lists of them.
func isShown(of reflect.Type, depth int) bool {
	switch of.Kind() {
	case reflect.Chan, reflect.Func, reflect.UnsafePointer:
		return false
	case reflect.Pointer, reflect.Slice, reflect.Array, reflect.Map:
		return depth < maxDepth && isShown(of.Elem(), depth+1)
	case reflect.Struct:
		return isOfStudent(of) || of.Name() == "" || of == reflect.TypeOf(time.Time{}) || isAtomic(of)
	}
	return true
}

func isAtomic(of reflect.Type) bool {
	return of.PkgPath() == "sync/atomic" && (of.Name() == "Bool" || mentions(of.Name(), "int32", "int64"))
}

func describeValue(value reflect.Value, depth int) string {
	switch kind := value.Kind(); {
	case !value.IsValid():
		return "nil"
	case depth > maxDepth || !isShown(value.Type(), 0):
		return "…"
	case value.Type() == reflect.TypeOf(time.Duration(0)):
		return time.Duration(value.Int()).String()
	case value.CanInt():
		return strconv.FormatInt(value.Int(), 10)
	case value.CanUint():
		return strconv.FormatUint(value.Uint(), 10)
	case value.CanFloat():
		return strconv.FormatFloat(value.Float(), 'g', -1, 64)
	case kind == reflect.Bool:
		return strconv.FormatBool(value.Bool())
	case kind == reflect.String:
		return strconv.Quote(shortened(value.String()))
	case kind == reflect.Pointer || kind == reflect.Interface:
		return describeValue(value.Elem(), depth+1)
	case kind == reflect.Slice || kind == reflect.Array:
		return describeList(value, depth)
	case kind == reflect.Map:
		return describeMap(value, depth)
	case kind == reflect.Struct:
		return describeStruct(value, depth)
	}
	return "…"
}

func describeStruct(value reflect.Value, depth int) string {
	switch {
	case value.Type() == reflect.TypeOf(time.Time{}) && value.CanAddr():
		return describeTime(*(*time.Time)(value.Addr().UnsafePointer()))
	case isAtomic(value.Type()):
		return describeValue(value.Field(value.NumField()-1), depth)
	case value.Type().PkgPath() == "time":
		return "…"
	}
	var parts []string
	for place := range min(value.NumField(), maxElements) {
		if field := value.Field(place); isShown(field.Type(), 0) {
			parts = append(parts, value.Type().Field(place).Name+":"+describeValue(field, depth+1))
		}
	}
	return "{" + strings.Join(parts, " ") + "}"
}

// describeTime returns a time on the server's clock, which shows 0 at the start of the server.
func describeTime(moment time.Time) string {
	if moment.IsZero() {
		return "zero time"
	}
	return "Make + " + time.Duration(moment.UnixNano()-clock.zero).Round(time.Millisecond).String()
}

func describeList(list reflect.Value, depth int) string {
	element, length := list.Type().Elem(), list.Len()
	if element.Kind() == reflect.Uint8 {
		return strconv.Itoa(length) + " bytes"
	}
	hasStructs := element.Kind() == reflect.Struct || element.Kind() == reflect.Pointer
	count := maxElements
	if hasStructs || depth > 0 {
		count = maxStructs
	}
	// The end of a log matters most, so a list loses its start if it is too long.
	text, first := "", length
	for first > 0 && length-first < count && len(text) < maxValueBytes*3/4 {
		first--
		text = describeValue(list.Index(first), depth+1) + " " + text
	}
	if text = strings.TrimSuffix(text, " "); first > 0 {
		text = "… " + text
	}
	if hasStructs || first > 0 {
		return "len " + strconv.Itoa(length) + ": [" + text + "]"
	}
	return "[" + text + "]"
}

func describeMap(value reflect.Value, depth int) string {
	if value.Len() > maxElements || depth > 1 {
		return "len " + strconv.Itoa(value.Len())
	}
	var parts []string
	for entries := value.MapRange(); entries.Next(); {
		parts = append(parts, describeValue(entries.Key(), depth+1)+":"+describeValue(entries.Value(), depth+1))
	}
	slices.Sort(parts)
	return "map[" + strings.Join(parts, " ") + "]"
}

func shortened(text string) string {
	if len(text) <= maxValueBytes {
		return text
	}
	return strings.ToValidUTF8(text[:maxValueBytes], "") + "…"
}

// appendPairs adds a key with a list of pairs as JSON. The texts contain no control characters.
func appendPairs(json []byte, key string, pairs []pair) []byte {
	if len(pairs) == 0 {
		return json
	}
	escaped := func(text string) string {
		return strings.ReplaceAll(strings.ReplaceAll(text, `\`, `\\`), `"`, `\"`)
	}
	json = append(json, `,"`+key+`":[`...)
	for _, this := range pairs {
		json = append(json, `["`+escaped(this[0])+`","`+escaped(this[1])+`"],`...)
	}
	return append(json[:len(json)-1], ']')
}
