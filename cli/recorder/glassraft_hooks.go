// This file is part of the recorder of Glassraft. `glassraft record --undo` removes it.

// This file has the functions that the harness calls. They do nothing unless the environment variable RAFT_TRACE names
// a file. Their parameters of type interface{} only identify something, so any pointer or channel will do.

package labrpc

import (
	"os"
	"reflect"
	"strconv"
	"strings"
)

// TraceStart is called just before a node is made. The first call with a new tester begins a test. The slice ends has
// the node's connection to each node.
func TraceStart(tester, ends interface{}, node int, persister, applyCh interface{}) {
	path := os.Getenv("RAFT_TRACE")
	if path == "" {
		return
	}
	defer traceSurvive()
	list := reflect.ValueOf(ends)
	peers := make([]interface{}, list.Len())
	for to := range peers {
		peers[to] = list.Index(to).Interface()
	}
	if test := traceTestOf(tester, path, len(peers)); test != nil {
		test.start(node, peers, persister, applyCh)
	}
}

// TraceMade is called just after a node is made, with the value whose methods handle its requests.
func TraceMade(applyCh, handler interface{}) {
	defer traceSurvive()
	if life := traceLifeOf(applyCh); life != nil {
		life.whileAlive(func() { life.test.lives[handler] = life })
	}
}

// TraceCrash is called when the tester takes a persister away from its node, under the persister's lock.
func TraceCrash(persister interface{}) {
	defer traceSurvive()
	if life := traceLifeOf(persister); life != nil {
		life.whileAlive(life.crash)
	}
}

// TraceEnd is called before the tester kills the nodes at the end of a test, because a killed node need not follow
// the rules.
func TraceEnd(tester interface{}) {
	defer traceSurvive()
	traceEndTest(tester)
}

// TraceSave is called with each state that is saved, under the persister's lock.
func TraceSave(persister interface{}, state []byte) {
	defer traceSurvive()
	if life := traceLifeOf(persister); life != nil {
		values := traceDecode(state, life.test.entries)
		life.whileAlive(func() {
			line := append(life.line("save"), `,"state":[`...)
			line, life.saved = values.appendAsSave(line, life.saved)
			life.test.write(append(line, ']'))
		})
	}
}

// TraceApply is called with each message that the tester receives from a node.
func TraceApply(applyCh interface{}, isCommand bool, index int, command interface{}) {
	defer traceSurvive()
	if life := traceLifeOf(applyCh); life != nil && isCommand {
		fields := `,"index":` + strconv.Itoa(index) + `,"command":` + traceCommand(command)
		life.whileAlive(func() { life.test.write(append(life.line("apply"), fields...)) })
	}
}

// traceSend is called before a request enters the network. Here and below, call identifies the request.
func traceSend(end, call interface{}, method string, args []byte) {
	defer traceSurvive()
	if life := traceLifeOf(end); life != nil {
		values := traceDecode(args, life.test.entries)
		rpc := traceQuote(method[strings.LastIndex(method, ".")+1:])
		fields := `,"to":` + strconv.Itoa(life.peers[end]) + `,"rpc":` + rpc + `,"args":`
		life.whileAlive(func() {
			test := life.test
			test.calls[call] = len(test.calls) + 1
			line := append(life.lineAbout("send", call), fields...)
			test.write(values.appendAsRequest(line, &test.numbered))
		})
	}
}

// traceRecv is called before a handler starts.
func traceRecv(handler, call interface{}) {
	defer traceSurvive()
	if life := traceLifeOf(handler); life != nil {
		life.whileAlive(func() { life.test.write(life.lineAbout("recv", call)) })
	}
}

// traceReply is called after a handler has ended, and before its reply enters the network.
func traceReply(handler, call interface{}, reply []byte) {
	defer traceSurvive()
	if life := traceLifeOf(handler); life != nil {
		fields := `,"reply":` + traceText(reply)
		life.whileAlive(func() { life.test.write(append(life.lineAbout("reply", call), fields...)) })
	}
}

// traceReturn is called before the sender of a request sees the reply, or learns that there is none.
func traceReturn(end, call interface{}, ok bool) {
	defer traceSurvive()
	if life := traceLifeOf(end); life != nil {
		life.whileAlive(func() {
			life.test.write(strconv.AppendBool(append(life.lineAbout("return", call), `,"ok":`...), ok))
		})
	}
}
