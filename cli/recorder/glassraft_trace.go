// This file is part of the recorder of Glassraft. `glassraft record --undo` removes it.

// This file knows which test is running and which nodes are alive, and writes the trace.

package labrpc

import (
	"fmt"
	"os"
	"runtime"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

// MAX_TRACE_BYTES is the size at which recording stops: 512 MiB, the most that `glassraft diagnose` reads. A test that
// never ends therefore cannot fill the disk, nor the tables of requests and entries.
const MAX_TRACE_BYTES = 512 << 20

// MAX_TRACE_FRAMES is the number of calls on the stack among which the name of the test is sought.
const MAX_TRACE_FRAMES = 100

// The lock orders the lines. It also guards all fields of tests and lives that can change.
var traceFile struct {
	sync.Mutex
	file    *os.File
	size    int
	stopped bool
	buffer  []byte
	// The testers that have begun and not ended. If tests run in parallel, only the latest is recorded.
	testers map[interface{}]bool
}

// The *traceTest that is being recorded. It is read without the lock, because a lock that all nodes take would hide
// races from the race detector even when nothing is recorded.
var traceCurrent atomic.Value

type traceTest struct {
	tester   interface{}
	began    time.Time
	nodes    map[int]*traceLife         // the latest life of each node
	lives    map[interface{}]*traceLife // by connection, persister, applyCh and handler
	calls    map[interface{}]int        // the id of each request
	entries  *traceEntries
	numbered int // how many entries the requests have contained
}

// One life of a node. The tester cannot stop the goroutines of a crashed node, so their events are left out.
type traceLife struct {
	test  *traceTest
	node  int
	peers map[interface{}]int // the node at the other end of each connection
	dead  bool
	saved map[string][]*traceEntry // the lists of the latest save, by their place in it
}

func traceRunning() *traceTest {
	test, _ := traceCurrent.Load().(*traceTest)
	return test
}

// traceTestOf returns the test of this tester, which begins if it is new, or nil if it is not recorded.
func traceTestOf(tester interface{}, path string, nodes int) *traceTest {
	traceFile.Lock()
	defer traceFile.Unlock()
	if test := traceRunning(); test != nil && test.tester == tester {
		return test
	}
	if traceFile.stopped || traceFile.testers[tester] {
		return nil
	}
	if traceFile.file == nil {
		file, err := os.Create(path)
		if err != nil {
			traceStop(err)
			return nil
		}
		traceFile.file, traceFile.testers = file, map[interface{}]bool{}
	}
	test := &traceTest{
		tester:  tester,
		began:   time.Now(),
		nodes:   map[int]*traceLife{},
		lives:   map[interface{}]*traceLife{},
		calls:   map[interface{}]int{},
		entries: &traceEntries{known: map[traceEntryKey]*traceEntry{}},
	}
	traceFile.testers[tester] = true
	traceCurrent.Store(test)
	const begin = `{"t":0,"ev":"begin","version":1,"nodes":%d,"test":%s`
	test.write([]byte(fmt.Sprintf(begin, nodes, traceQuote(traceTestName()))))
	return test
}

func traceEndTest(tester interface{}) {
	if traceCurrent.Load() == nil {
		return
	}
	traceFile.Lock()
	defer traceFile.Unlock()
	delete(traceFile.testers, tester)
	if test := traceRunning(); test != nil && test.tester == tester {
		traceCurrent.Store((*traceTest)(nil))
	}
}

// traceTestName returns the outermost function on the stack whose name begins with Test.
func traceTestName() (name string) {
	callers := make([]uintptr, MAX_TRACE_FRAMES)
	frames := runtime.CallersFrames(callers[:runtime.Callers(0, callers)])
	for more := true; more; {
		var frame runtime.Frame
		frame, more = frames.Next()
		parts := strings.Split(frame.Function[strings.LastIndex(frame.Function, "/")+1:], ".")
		if len(parts) > 1 && strings.HasPrefix(parts[1], "Test") {
			name = parts[1]
		}
	}
	return name
}

func (test *traceTest) start(node int, peers []interface{}, persister, applyCh interface{}) {
	traceFile.Lock()
	defer traceFile.Unlock()
	if previous := test.nodes[node]; previous != nil && !previous.dead {
		previous.crash()
	}
	life := &traceLife{test: test, node: node, peers: map[interface{}]int{}}
	test.nodes[node], test.lives[persister], test.lives[applyCh] = life, life, life
	for to, end := range peers {
		life.peers[end], test.lives[end] = to, life
	}
	test.write(life.line("start"))
}

// traceLifeOf returns the live node that owns key in the current test, or nil.
func traceLifeOf(key interface{}) *traceLife {
	test := traceRunning()
	if test == nil {
		return nil
	}
	traceFile.Lock()
	defer traceFile.Unlock()
	if life := test.lives[key]; life != nil && !life.dead {
		return life
	}
	return nil
}

// whileAlive calls record under the lock, unless the node has crashed in the meantime.
func (life *traceLife) whileAlive(record func()) {
	traceFile.Lock()
	defer traceFile.Unlock()
	if !life.dead {
		record()
	}
}

func (life *traceLife) crash() {
	life.test.write(life.line("crash"))
	life.dead, life.saved = true, nil
}

// line begins a line in the shared buffer.
func (life *traceLife) line(event string) []byte {
	line := append(traceFile.buffer[:0], `{"t":`...)
	line = strconv.AppendInt(line, int64(time.Since(life.test.began)/time.Microsecond), 10)
	line = append(append(append(line, `,"ev":"`...), event...), `","node":`...)
	return strconv.AppendInt(line, int64(life.node), 10)
}

// lineAbout begins a line about a request. The id is 0 if the sender was not recorded.
func (life *traceLife) lineAbout(event string, call interface{}) []byte {
	return strconv.AppendInt(append(life.line(event), `,"id":`...), int64(life.test.calls[call]), 10)
}

// write ends a line and writes it at once, because a failing test may exit at any moment. It drops the lines of a
// test that is over, whose goroutines may linger.
func (test *traceTest) write(line []byte) {
	if test != traceRunning() {
		return
	}
	traceFile.buffer = append(line, "}\n"...)
	if traceFile.size += len(traceFile.buffer); traceFile.size > MAX_TRACE_BYTES {
		traceStop("the trace has reached its largest size")
	} else if _, err := traceFile.file.Write(traceFile.buffer); err != nil {
		traceStop(err)
	}
}

// traceStop ends the recording for good. The beginning of a run can be judged, whereas a run with gaps cannot.
func traceStop(reason interface{}) {
	if !traceFile.stopped {
		fmt.Fprintf(os.Stderr, "RAFT_TRACE: the test continues without being recorded: %v\n", reason)
	}
	traceFile.stopped = true
	traceCurrent.Store((*traceTest)(nil))
}

// traceSurvive is deferred by each hook, so that a fault of the recorder never fails a test.
func traceSurvive() {
	if reason := recover(); reason != nil {
		traceFile.Lock()
		defer traceFile.Unlock()
		traceStop(reason)
	}
}
