package main

import (
	"bytes"
	"path"
	"strconv"

	"golang.org/x/sys/unix"
)

// threadDelays follows the run queue delay of threads. It keeps their files open: opening one costs several times as much as
// reading it, and a testbed has more than a thousand threads.
type threadDelays struct {
	proc    string
	threads map[string]*threadDelay
}

type threadDelay struct {
	file  int
	total int64
	seen  bool
}

func newThreadDelays(proc string) *threadDelays {
	return &threadDelays{proc, map[string]*threadDelay{}}
}

// growth returns how long a thread has waited since the last sample, which was elapsed nanoseconds ago.
func (d *threadDelays) growth(tid string, elapsed int64) int64 {
	thread, known := d.threads[tid]
	if !known {
		file, err := unix.Open(path.Join(d.proc, tid, "task", tid, "schedstat"), unix.O_RDONLY|unix.O_CLOEXEC, 0)
		if err != nil {
			return 0 // it has ended, or the kernel has no scheduler statistics
		}
		thread = &threadDelay{file: file}
		d.threads[tid] = thread
	}
	var buffer [96]byte
	length, err := unix.Pread(thread.file, buffer[:], 0)
	if err != nil {
		return 0
	}
	// The columns are time on a CPU, time in a run queue, and the number of time slices.
	_, rest, _ := bytes.Cut(buffer[:length], []byte{' '})
	column, _, _ := bytes.Cut(rest, []byte{' '})
	total, err := strconv.ParseInt(string(column), 10, 64)
	if err != nil {
		return 0
	}
	grown := total - thread.total
	thread.total, thread.seen = total, true
	if !known && grown > elapsed {
		return 0 // it is older than the interval, so it is unknown when it waited
	}
	return grown
}

// forgetUnseen closes the files of the threads that were not read since the last call.
func (d *threadDelays) forgetUnseen() {
	for tid, thread := range d.threads {
		if !thread.seen {
			unix.Close(thread.file)
			delete(d.threads, tid)
		}
		thread.seen = false
	}
}

func (d *threadDelays) close() {
	for _, thread := range d.threads {
		unix.Close(thread.file)
	}
	clear(d.threads)
}

// readSmall reads a kernel file with half of the system calls of os.ReadFile, which also registers it with the poller.
func readSmall(name string) (string, error) {
	file, err := unix.Open(name, unix.O_RDONLY|unix.O_CLOEXEC, 0)
	if err != nil {
		return "", err
	}
	defer unix.Close(file)
	var text []byte
	var buffer [2048]byte
	for {
		length, err := unix.Read(file, buffer[:])
		if err != nil || length == 0 {
			return string(text), err
		}
		text = append(text, buffer[:length]...)
	}
}
