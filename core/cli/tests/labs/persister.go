// A stand-in for the lab's disk.
package raft

type Persister struct{ files [2][]byte }

func (p *Persister) Save(state, snapshot []byte) { p.files = [2][]byte{state, snapshot} }
func (p *Persister) ReadRaftState() []byte       { return p.files[0] }
func (p *Persister) ReadSnapshot() []byte        { return p.files[1] }
