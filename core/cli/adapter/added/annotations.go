// The functions with which a Raft writes on the timeline of the lab's tester. Here they print a log line.

package lab

import (
	"fmt"
	"time"
)

func Annotate(tag, title, details string)                         { fmt.Println(tag+":", title, details) }
func AnnotatePoint(tag, title, details string)                    { Annotate(tag, title, details) }
func AnnotatePointColor(tag, title, details, _ string)            { Annotate(tag, title, details) }
func AnnotateInterval(tag string, _ int64, title, details string) { Annotate(tag, title, details) }
func AnnotateContinuous(tag, title, details string)               { Annotate(tag, title, details) }
func AnnotateContinuousColor(tag, title, details, _ string)       { Annotate(tag, title, details) }
func AnnotateContinuousEnd(string)                                {}
func AnnotateInfo(title, details string)                          { Annotate("info", title, details) }
func GetAnnotateTimestamp() int64                                 { return time.Now().UnixNano() }
func GetAnnotatorTimestamp() int64                                { return GetAnnotateTimestamp() }
