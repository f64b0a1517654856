package raft

import "sync"

// A Persister is the disk of one life of a node.
type Persister struct {
	lock      sync.Mutex
	raftstate []byte
}

func (disk *Persister) Save(state []byte) {
	disk.lock.Lock()
	defer disk.lock.Unlock()
	disk.raftstate = state
}

func (disk *Persister) Read() []byte {
	disk.lock.Lock()
	defer disk.lock.Unlock()
	return disk.raftstate
}

// Copy returns the disk for the next life.
func (disk *Persister) Copy() *Persister {
	disk.lock.Lock()
	defer disk.lock.Unlock()
	return &Persister{raftstate: disk.raftstate}
}
