package labrpc

import (
	"bytes"
	"encoding/gob"
	"io/ioutil"
	"math/rand"
	"os"
	"reflect"
	"regexp"
	"strings"
	"testing"
)

type entry struct {
	Term    int
	Command interface{}
}

type request struct {
	Term    int
	Entries []entry
}

type operation struct {
	Key   string
	Inner interface{}
	Seen  map[int]bool
}

type noOp struct{ Leader uint }

func init() {
	gob.Register(operation{})
	gob.Register(noOp{})
}

func encode(values ...interface{}) []byte {
	var buffer bytes.Buffer
	encoder := gob.NewEncoder(&buffer)
	for _, value := range values {
		if err := encoder.Encode(value); err != nil {
			panic(err)
		}
	}
	return buffer.Bytes()
}

type node struct{ end, persister, applyCh *int }

func startNode(tester interface{}) node {
	n := node{new(int), new(int), new(int)}
	TraceStart(tester, []*int{n.end}, 0, n.persister, n.applyCh)
	TraceMade(n.applyCh, n)
	return n
}

// expectTrace compares what run records with these lines, without their times, nodes and braces.
func expectTrace(t *testing.T, run func(), expected ...string) {
	file, err := ioutil.TempFile("", "trace")
	if err != nil {
		t.Fatal(err)
	}
	defer os.Remove(file.Name())
	defer file.Close()
	os.Setenv("RAFT_TRACE", file.Name())
	traceState.file, traceState.held, traceState.stopped = nil, nil, false
	traceState.tests = map[interface{}]*traceTest{}
	run()
	traceState.file.Close()
	text, _ := ioutil.ReadAll(file)
	text = regexp.MustCompile(`"run":\d+,`).ReplaceAll(text, []byte("run "))
	text = regexp.MustCompile(`,"code":"[0-9a-f]{16}"`).ReplaceAll(text, nil)
	short := regexp.MustCompile(`(?m)^\{"t":\d+,|"ev":|,"node":0|\}$`).ReplaceAllString(string(text), "")
	if lines := strings.Split(strings.TrimSpace(short), "\n"); !reflect.DeepEqual(lines, expected) {
		t.Errorf("the trace is\n%s", short)
	}
}

func TestNoEntryIsWrittenTwice(t *testing.T) {
	log := []entry{{1, 10}, {1, 20}, {2, nil}, {2, nil}}
	expectTrace(t, func() {
		n := startNode(new(int))
		for call, entries := range [][]entry{log[:2], log, nil} {
			traceSend(n.end, call, "Raft.Append", encode(request{2, entries}))
		}
		for _, entries := range [][]entry{log[:2], {log[0], log[2]}} {
			TraceSave(n.persister, encode(2, -1, entries))
		}
	},
		`"begin","version":1,"nodes":1,"test":"TestNoEntryIsWrittenTwice"`,
		`"start"`,
		`"send","id":1,"to":0,"rpc":"Append","args":{"Term":2,"Entries":{"items":[{"Term":1,"Command":10},{"Term":1,"Command":20}]}}`,
		`"send","id":2,"to":0,"rpc":"Append","args":{"Term":2,"Entries":{"items":[[0,2],{"Term":2,"Command":null},[2,1]]}}`,
		`"send","id":3,"to":0,"rpc":"Append","args":{"Term":2,"Entries":[]}`,
		`"save","state":[2,-1,{"keep":0,"add":[{"Term":1,"Command":10},{"Term":1,"Command":20}]}]`,
		`"save","state":[2,-1,{"keep":1,"add":[{"Term":2,"Command":null}]}]`,
	)
}

func TestOnlyLiveNodesAreRecorded(t *testing.T) {
	expectTrace(t, func() {
		first, second := new(int), new(int)
		lingering, crashed := startNode(first), startNode(second)
		TraceCrash(crashed.persister)
		live := startNode(second)
		TraceSnapshot(lingering.applyCh, true, 9)
		TraceEnd(first)
		for _, n := range []node{lingering, crashed} {
			traceSend(n.end, n, "Raft.Append", encode(request{}))
			TraceApply(n.applyCh, true, 1, 1)
		}
		traceRecv(live, crashed)
		TraceEnd(second)
		traceReply(live, crashed, encode(true))
	},
		`"begin","version":1,"nodes":1,"test":"TestOnlyLiveNodesAreRecorded"`,
		`"start"`,
		`run "begin","version":1,"nodes":1,"test":"TestOnlyLiveNodesAreRecorded"`,
		`run "start"`,
		`run "crash"`,
		`run "start"`,
		`"snapshot","index":9`,
		`run "recv","id":0`,
	)
}

func TestOnlyTheSaveThatSurvivesACrashIsRecorded(t *testing.T) {
	expectTrace(t, func() {
		n := startNode(new(int))
		crashed := TraceCrashing(n.persister)
		traceRecv(n, 1)
		TraceSave(n.persister, encode(1))
		TraceSave(n.persister, encode(2))
		traceReply(n, 1, encode(true))
		crashed(encode(1))
	},
		`"begin","version":1,"nodes":1,"test":"TestOnlyTheSaveThatSurvivesACrashIsRecorded"`,
		`"start"`, `"recv","id":0`, `"save","state":[1]`, `"crash"`,
	)
}

func TestAProcessThatHasEndedIsNotTakenForADeadlock(t *testing.T) {
	expectTrace(t, func() { traceAnswer(startNode(new(int)), 1, nil, false) },
		`"begin","version":1,"nodes":1,"test":"TestAProcessThatHasEndedIsNotTakenForADeadlock"`,
		`"start"`, `"crash"`,
	)
}

func TestNodesWithoutTheRecorderLeaveNoTest(t *testing.T) {
	defer os.Unsetenv(traceListening)
	expectTrace(t, func() {
		tester := new(int)
		TraceListen(tester, t, "raft1d")
		TraceSpawn(tester, []*int{new(int)}, 0, new(int), "name")
		TraceSpawned("name", new(int))
	}, "")
}

func TestOnlyValuesThatGobWouldKeepMakeAReplyUsed(t *testing.T) {
	traceHasBegun = 1
	fresh, used := &request{Entries: []entry{}}, &request{Term: 1}
	for reply, expected := range map[interface{}]bool{
		fresh: false, &fresh: false, nil: false, &struct{ hidden int }{1}: false,
		used: true, &used: true, &struct{ Inner noOp }{noOp{1}}: true,
	} {
		if traceIsUsed(reply) != expected {
			t.Errorf("%#v", reply)
		}
	}
}

func TestAFaultEndsOnlyTheRecording(t *testing.T) {
	expectTrace(t, func() {
		n := startNode(new(int))
		TraceSave(n.persister, []byte(`{"term":1}`))
		TraceCrash([]int{}) // A slice cannot be the key of a map.
		TraceCrash(n.persister)
	},
		`"begin","version":1,"nodes":1,"test":"TestAFaultEndsOnlyTheRecording"`,
		`"start"`,
		`"save","state":[null]`,
	)
}

func TestACommandIsTheSameWhenAppliedAsInAnEntry(t *testing.T) {
	command := operation{"\"k\"", noOp{7}, map[int]bool{10: true, 9: false}}
	const expected = `{"Key":"\"k\"","Inner":{"Leader":7},"Seen":[[9,false],[10,true]]}`
	if text := traceCommand(command); text != expected {
		t.Error(text)
	}
	if text := traceText(encode(entry{1, command})); text != `{"Term":1,"Command":`+expected+`}` {
		t.Error(text)
	}
}

// Gob defines the type of a command within the first entry of each message that has one.
func TestGuessingTheNextEntryChangesNothing(t *testing.T) {
	random := rand.New(rand.NewSource(1))
	commands := []interface{}{nil, 1, "a", noOp{}, operation{Inner: noOp{1}}, operation{Inner: operation{}}}
	entries := &traceEntries{known: map[traceEntryKey]*traceEntry{}}
	for run := 0; run < 2000; run++ {
		log := make([]entry, random.Intn(6))
		for i := range log {
			log[i] = entry{random.Intn(2), commands[random.Intn(len(commands))]}
		}
		data := encode(request{1, log})
		guessed := traceDecode(data, entries).appendWith(nil, func(line []byte, list traceList) []byte {
			return traceAppendList(line, list.entries)
		})
		if plain := traceText(data); string(guessed) != plain || plain == "null" {
			t.Fatalf("%s differs from %s", guessed, plain)
		}
	}
}
