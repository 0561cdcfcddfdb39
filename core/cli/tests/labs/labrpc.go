// A stand-in for the lab's network. The adapter replaces its only method.
package labrpc

type ClientEnd struct{ name string }

func (end *ClientEnd) Call(method string, args interface{}, reply interface{}) bool {
	panic("no network for " + end.name)
}
