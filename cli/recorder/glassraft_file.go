// This file is part of the recorder of Glassraft. `glassraft record --undo` removes it.

// This file writes the trace. All runs of the same code append their lines to one file, so no run is lost, and nothing
// is left to be merged by a process that may hang or be killed.

package labrpc

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/ioutil"
	"os"
	"path/filepath"
	"time"
)

// MAX_TRACE_BYTES is the size at which recording stops, so that a test that never ends cannot fill the disk, nor the
// tables of requests and entries. `glassraft diagnose` reads 512 MiB, which leaves room for other runs' last lines.
const MAX_TRACE_BYTES = 511 << 20

// MAX_TRACE_SHARED_BYTES is the size of a shared file beyond which no test begins, so that the others can finish.
const MAX_TRACE_SHARED_BYTES = 256 << 20

// MAX_TRACE_WAIT is how long another process may take to open the trace before its lock is taken for abandoned.
const MAX_TRACE_WAIT = 10 * time.Second

// MAX_TRACE_FIRST_LINE_BYTES is how much of a file is searched for the code that it belongs to.
const MAX_TRACE_FIRST_LINE_BYTES = 4 << 10

const traceRunField = `,"run":`

var errTraceFull = errors.New("the trace has reached its largest size")

type traceFile struct {
	*os.File
	written int64  // by this process
	joined  bool   // whether another process has begun the file
	code    string // the field of a test's first line that identifies the compiled code
}

// traceOpen continues the file if it has runs of the same code, and otherwise moves it aside. The caller holds the lock
// of traceLock until it has written the first line, from which the next process learns whose file this is.
func traceOpen(path string) (*traceFile, error) {
	code, err := traceCode()
	if err != nil {
		return nil, err
	}
	info, err := os.Stat(path)
	joined := err == nil && info.Mode().IsRegular() && info.Size() > 0
	if joined && (info.Size() > MAX_TRACE_SHARED_BYTES || !traceBeginsWith(path, code)) {
		kept := traceFreeName(path)
		if err := os.Rename(path, kept); err != nil {
			return nil, err
		}
		fmt.Fprintf(os.Stderr, "RAFT_TRACE: %s was full or came from other code, so it has been moved to %s\n", path, kept)
		joined = false
	}
	if joined {
		fmt.Fprintf(os.Stderr, "RAFT_TRACE: this run is added to the other runs of the same code in %s\n", path)
	}
	opened, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0666)
	if err != nil {
		return nil, err
	}
	return &traceFile{File: opened, joined: joined, code: code}, nil
}

// traceCode returns the field that identifies this program. Go compiles the same sources to the same bytes.
func traceCode() (string, error) {
	program, err := os.Executable()
	if err != nil {
		return "", err
	}
	content, err := ioutil.ReadFile(program)
	return fmt.Sprintf(`,"code":"%.8x"`, sha256.Sum256(content)), err
}

func traceBeginsWith(path, code string) bool {
	file, err := os.Open(path)
	if err != nil {
		return false
	}
	defer file.Close()
	start, _ := ioutil.ReadAll(io.LimitReader(file, MAX_TRACE_FIRST_LINE_BYTES))
	return bytes.Contains(start, []byte(code))
}

// traceFreeName returns a name such as old-1-trace.jsonl, which a pattern such as trace*.jsonl does not match.
func traceFreeName(path string) string {
	folder, name := filepath.Split(path)
	for number := 1; ; number++ {
		free := fmt.Sprintf("%sold-%d-%s", folder, number, name)
		if _, err := os.Lstat(free); err != nil {
			return free
		}
	}
}

// traceLock lets only one process at a time begin its part of a trace, and returns the function that ends its turn. The
// lock is a file of its own, because the trace may be renamed. Where none can be created, there is no lock.
func traceLock(path string) func() {
	name := path + ".lock"
	for {
		lock, err := os.OpenFile(name, os.O_CREATE|os.O_EXCL, 0666)
		if err == nil {
			lock.Close()
			return func() { os.Remove(name) }
		}
		if !os.IsExist(err) {
			return func() {}
		}
		if info, err := os.Stat(name); err == nil && time.Since(info.ModTime()) > MAX_TRACE_WAIT && os.Remove(name) != nil {
			return func() {}
		}
		time.Sleep(time.Millisecond)
	}
}

func (file *traceFile) size() int64 {
	if size, err := file.Seek(0, io.SeekEnd); err == nil && size > file.written {
		return size
	}
	return file.written
}

func (file *traceFile) hasRoomForATest() bool {
	size := file.size()
	return size == file.written || size <= MAX_TRACE_SHARED_BYTES
}

// add writes a line in a single call, which the system does not mix with those of other processes. It is not buffered,
// because a failing test may exit at any moment.
func (file *traceFile) add(line []byte) error {
	if file.size()+int64(len(line)) > MAX_TRACE_BYTES {
		return errTraceFull
	}
	file.written += int64(len(line))
	_, err := file.Write(line)
	return err
}
