// This file is part of the recorder of Glassraft. `glassraft record --undo` removes it.

// This file knows which tests are running and which nodes are alive.

package labrpc

import (
	"crypto/rand"
	"encoding/binary"
	"fmt"
	"os"
	"runtime"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

// MAX_TRACE_FRAMES is the number of calls on the stack among which a test or a panic is sought.
const MAX_TRACE_FRAMES = 100

// The lock orders the lines. It also guards all fields of tests and lives that can change.
var traceState = struct {
	sync.Mutex
	file     *traceFile
	stopped  bool
	buffer   []byte
	held     []byte                       // unless nil, the lines that wait for the first node's process to connect
	verdicts map[interface{}]traceVerdict // by tester, until its test ends
	tests    map[interface{}]*traceTest   // likewise
	lives    map[interface{}]*traceLife   // by connection, persister, applyCh and handler
}{
	verdicts: map[interface{}]traceVerdict{},
	tests:    map[interface{}]*traceTest{},
	lives:    map[interface{}]*traceLife{},
}

// It is 1 once a test has begun. It is read without the lock, because a lock that all nodes take would hide races from
// the race detector even when nothing is recorded.
var traceHasBegun int32

func traceIsOn() bool {
	return atomic.LoadInt32(&traceHasBegun) == 1
}

// A *testing.T, whose package is not imported because the network is also part of ordinary programs.
type traceVerdict interface{ Failed() bool }

// A *testing.T since Go 1.14.
type traceCleaner interface{ Cleanup(func()) }

type traceTest struct {
	verdict  traceVerdict // nil if the harness has only the calls for version 1 of the format
	run      string       // the field that tells its lines from those of other tests; at most one running test has none
	began    time.Time
	halted   time.Time           // when its nodes stopped being recorded, or zero
	nodes    map[int]*traceLife  // the latest life of each node
	calls    map[interface{}]int // the id of each request
	entries  *traceEntries
	numbered int // how many entries the requests have contained
}

// The stages of a life.
const (
	traceAlive = iota
	// The tester is copying the node's state. A save may or may not survive that, so only what reaches the node is recorded.
	traceDying
	// The tester cannot stop the goroutines of a crashed node, so their events are left out.
	traceDead
)

// One life of a node.
type traceLife struct {
	test      *traceTest
	node      int
	peers     map[interface{}]int // the node at the other end of each connection
	stage     int
	connected bool                     // whether it has reported from a process of its own
	state     []byte                   // the latest save
	saved     map[string][]*traceEntry // the lists of that save, by their place in it
}

// traceTestOf returns the test of this tester, which begins if it is new, or nil if it is not recorded.
func traceTestOf(tester interface{}, path string, nodes int) *traceTest {
	traceState.Lock()
	defer traceState.Unlock()
	if test := traceState.tests[tester]; test != nil || traceState.stopped {
		return test
	}
	var err error
	if traceState.file == nil {
		defer traceLock(path)()
		traceState.file, err = traceOpen(path)
	}
	if err == nil && !traceState.file.hasRoomForATest() {
		err = errTraceFull
	}
	test := &traceTest{
		verdict: traceState.verdicts[tester],
		began:   time.Now(),
		nodes:   map[int]*traceLife{},
		calls:   map[interface{}]int{},
		entries: &traceEntries{known: map[traceEntryKey]*traceEntry{}},
	}
	if err == nil && (traceState.file.joined || len(traceState.tests) > 0) {
		// The id of the process would not do, because it can be the same in two containers.
		var run uint32
		err = binary.Read(rand.Reader, binary.BigEndian, &run)
		test.run = traceRunField + fmt.Sprint(run)
	}
	if err != nil {
		traceStop(err)
		return nil
	}
	traceState.tests[tester] = test
	atomic.StoreInt32(&traceHasBegun, 1)
	version := 1
	if test.verdict != nil {
		version = 2
	}
	fields := fmt.Sprintf(`,"version":%d,"nodes":%d,"test":%s`, version, nodes, traceQuote(traceTestName())) + traceState.file.code
	traceWrite(append(test.line(test.began, "begin"), fields...))
	if t, ok := test.verdict.(traceCleaner); ok {
		t.Cleanup(func() {
			defer traceSurvive()
			traceEndTest(tester, true)
		})
	}
	return test
}

// traceEndTest stops recording the nodes. A failure is written at once, because killing a deadlocked node may hang. A
// success waits until the test is over, because the tester's cleanup may yet find that it took too long.
func traceEndTest(tester interface{}, isOver bool) {
	traceState.Lock()
	defer traceState.Unlock()
	test := traceState.tests[tester]
	if test == nil {
		return
	}
	if test.halted.IsZero() {
		test.halted = time.Now()
	}
	for key, life := range traceState.lives {
		if life.test == test {
			life.stage = traceDead
			delete(traceState.lives, key)
		}
	}
	if test.verdict != nil {
		failed := test.verdict.Failed() || traceIsPanicking()
		if _, canWait := test.verdict.(traceCleaner); canWait && !failed && !isOver {
			return
		}
		traceWrite(strconv.AppendBool(append(test.line(test.halted, "end"), `,"failed":`...), failed))
	}
	delete(traceState.tests, tester)
	delete(traceState.verdicts, tester)
}

// traceStack returns the functions on the stack, from the innermost, each as package.name.
func traceStack() (names []string) {
	callers := make([]uintptr, MAX_TRACE_FRAMES)
	frames := runtime.CallersFrames(callers[:runtime.Callers(0, callers)])
	for more := true; more; {
		var frame runtime.Frame
		frame, more = frames.Next()
		names = append(names, frame.Function[strings.LastIndex(frame.Function, "/")+1:])
	}
	return names
}

// traceTestName returns the outermost function on the stack whose name begins with Test.
func traceTestName() (name string) {
	for _, function := range traceStack() {
		if parts := strings.Split(function, "."); len(parts) > 1 && strings.HasPrefix(parts[1], "Test") {
			name = parts[1]
		}
	}
	return name
}

// Go marks a test that panics as failed only after its cleanup, and recovering would change the message.
func traceIsPanicking() bool {
	for _, function := range traceStack() {
		if function == "runtime.gopanic" {
			return true
		}
	}
	return false
}

func (test *traceTest) start(node int, peers []interface{}, persister, applyCh interface{}) {
	traceState.Lock()
	defer traceState.Unlock()
	if previous := test.nodes[node]; previous != nil && previous.stage != traceDead {
		previous.crash()
	}
	life := &traceLife{test: test, node: node, peers: map[interface{}]int{}}
	test.nodes[node], traceState.lives[persister], traceState.lives[applyCh] = life, life, life
	for to, end := range peers {
		life.peers[end], traceState.lives[end] = to, life
	}
	traceWrite(life.line("start"))
}

// traceLifeOf returns the node that owns key, or nil if that is dead or not recorded.
func traceLifeOf(key interface{}) *traceLife {
	if !traceIsOn() {
		return nil
	}
	traceState.Lock()
	defer traceState.Unlock()
	if life := traceState.lives[key]; life != nil && life.stage != traceDead && !traceState.stopped {
		return life
	}
	return nil
}

// until calls record under the lock, unless the node has reached this stage.
func (life *traceLife) until(stage int, record func()) {
	traceState.Lock()
	defer traceState.Unlock()
	if life.stage < stage {
		record()
	}
}

func (life *traceLife) save(state []byte, values traceValues) {
	line := append(life.line("save"), `,"state":[`...)
	line, life.saved = values.appendAsSave(line, life.saved)
	life.state = append(life.state[:0], state...)
	traceWrite(append(line, ']'))
}

func (life *traceLife) crash() {
	traceWrite(life.line("crash"))
	life.stage, life.state, life.saved = traceDead, nil, nil
}

// line begins a line in the shared buffer.
func (test *traceTest) line(at time.Time, event string) []byte {
	line := append(traceState.buffer[:0], `{"t":`...)
	line = append(strconv.AppendInt(line, int64(at.Sub(test.began)/time.Microsecond), 10), test.run...)
	return append(append(append(line, `,"ev":"`...), event...), '"')
}

func (life *traceLife) line(event string) []byte {
	return strconv.AppendInt(append(life.test.line(time.Now(), event), `,"node":`...), int64(life.node), 10)
}

// lineAbout begins a line about a request. The id is 0 if the sender was not recorded.
func (life *traceLife) lineAbout(event string, call interface{}) []byte {
	return strconv.AppendInt(append(life.line(event), `,"id":`...), int64(life.test.calls[call]), 10)
}

// traceWrite ends a line and writes it.
func traceWrite(line []byte) {
	traceState.buffer = append(line, "}\n"...)
	traceWriteLines(traceState.buffer)
}

func traceWriteLines(lines []byte) {
	if traceState.stopped {
		return
	}
	if traceState.held != nil {
		traceState.held = append(traceState.held, lines...)
	} else if err := traceState.file.add(lines); err != nil {
		traceStop(err)
	}
}

// traceStop ends the recording for good. The beginning of a run can be judged, whereas a run with gaps cannot.
func traceStop(reason interface{}) {
	if !traceState.stopped {
		fmt.Fprintf(os.Stderr, "RAFT_TRACE: the test continues without being recorded: %v\n", reason)
	}
	traceState.stopped = true
}

// traceSurvive is deferred by each hook, so that a fault of the recorder never fails a test.
func traceSurvive() {
	if reason := recover(); reason != nil {
		traceState.Lock()
		defer traceState.Unlock()
		traceStop(reason)
	}
}
