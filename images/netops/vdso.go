package main

import (
	"bytes"
	"debug/elf"
	"encoding/binary"
	"errors"
	"fmt"
	"os"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"time"
)

// jumpSize is the length of the jump that replaces the start of a clock function.
const jumpSize = 5

// vdso is the library through which programs read the clock, static ones included. The kernel maps the same image into every process,
// and gives a process its own copy of a page that is written. The host's clock and other processes are therefore out of reach.
type vdso struct {
	image []byte
	// entries are the offsets of clock_gettime, gettimeofday and time.
	entries [3]int
	// spare is where the padding after the library starts.
	spare int
}

var errNoVDSO = errors.New("it has no vDSO")

// vdsoOf reads the vDSO of a process, and its address.
func vdsoOf(pid int) (image []byte, address int64, err error) {
	maps, err := os.ReadFile(fmt.Sprintf("/proc/%d/maps", pid))
	if err != nil {
		return nil, 0, err
	}
	before, _, found := strings.Cut(string(maps), " [vdso]\n")
	var end int64
	if _, err := fmt.Sscanf(before[strings.LastIndexByte(before, '\n')+1:], "%x-%x", &address, &end); !found || err != nil || end-address > 1<<20 {
		return nil, 0, errNoVDSO
	}
	memory, err := os.Open("/proc/" + strconv.Itoa(pid) + "/mem")
	if err != nil {
		return nil, 0, err
	}
	defer memory.Close()
	image = make([]byte, end-address)
	_, err = memory.ReadAt(image, address)
	return image, address, err
}

// originalVDSO is this process's own, which is never changed.
func originalVDSO() (vdso, error) {
	if runtime.GOARCH != "amd64" {
		return vdso{}, errors.New("not applicable: a pod's clock can be skewed only on amd64")
	}
	image, _, err := vdsoOf(os.Getpid())
	if err != nil {
		return vdso{}, err
	}
	library, err := elf.NewFile(bytes.NewReader(image))
	if err != nil {
		return vdso{}, err
	}
	symbols, err := library.DynamicSymbols()
	if err != nil {
		return vdso{}, err
	}
	v := vdso{image: image}
	for i, name := range []string{"__vdso_clock_gettime", "__vdso_gettimeofday", "__vdso_time"} {
		at := slices.IndexFunc(symbols, func(s elf.Symbol) bool { return s.Name == name && s.Size >= jumpSize })
		if at < 0 {
			return vdso{}, errors.New("not applicable: this kernel's vDSO has no " + name)
		}
		v.entries[i] = int(symbols[at].Value)
	}
	// The section headers end the file.
	const headersAt, headerSize = 0x28, 64
	v.spare = int(binary.LittleEndian.Uint64(image[headersAt:])) + headerSize*len(library.Sections)
	code, _ := clockCode(0)
	if end := v.spare + len(code); end > len(image) || !bytes.Equal(image[v.spare:end], make([]byte, len(code))) {
		return vdso{}, errors.New("not applicable: this kernel's vDSO has no room for a skewed clock")
	}
	return v, nil
}

// clockCode returns the offset as data, followed by the three functions for amd64. Each makes the system call and adds
// the offset to a wall clock's time. The instructions have the same positions for every offset, so a thread inside them
// survives a change.
func clockCode(offset time.Duration) (code []byte, starts [3]int) {
	le := binary.LittleEndian
	seconds, nanos := int64(offset/time.Second), offset%time.Second
	if nanos < 0 {
		seconds, nanos = seconds-1, nanos+time.Second
	}
	// Adds the offset to the seconds at (%rsi) and to their fraction at 8(%rsi).
	add := func(unit time.Duration) []byte {
		perSecond := le.AppendUint32(nil, uint32(time.Second/unit))
		return slices.Concat(
			le.AppendUint64([]byte{0x48, 0xba}, uint64(seconds)), // mov $seconds,%rdx
			le.AppendUint32([]byte{0xb9}, uint32(nanos/unit)),    // mov $fraction,%ecx
			[]byte{0x03, 0x4e, 0x08},                             // add 8(%rsi),%ecx
			[]byte{0x81, 0xf9}, perSecond,                        // cmp $perSecond,%ecx
			[]byte{0x72, 0x09},                                      // jb over the carry
			[]byte{0x81, 0xe9}, perSecond, []byte{0x48, 0xff, 0xc2}, // sub $perSecond,%ecx; inc %rdx
			[]byte{0x89, 0x4e, 0x08}, // mov %ecx,8(%rsi)
			[]byte{0x48, 0x01, 0x16}, // add %rdx,(%rsi)
		)
	}
	addNanos, addMicros := add(time.Nanosecond), add(time.Microsecond)
	skip := byte(len(addNanos))
	code = le.AppendUint64(nil, uint64(offset))
	starts[0] = len(code)
	code = slices.Concat(code,
		[]byte{0xb8, 228, 0, 0, 0, 0x0f, 0x05}, // syscall clock_gettime
		[]byte{0x85, 0xc0, 0x75, 14 + skip},    // return an error
		[]byte{0x85, 0xff, 0x74, 10},           // CLOCK_REALTIME
		[]byte{0x83, 0xff, 5, 0x74, 5},         // CLOCK_REALTIME_COARSE
		[]byte{0x83, 0xff, 11, 0x75, skip},     // CLOCK_TAI; return any other clock
		addNanos, []byte{0xc3})
	starts[1] = len(code)
	code = slices.Concat(code,
		[]byte{0xb8, 96, 0, 0, 0, 0x0f, 0x05}, // syscall gettimeofday
		[]byte{0x85, 0xc0, 0x75, 8 + skip},    // return an error
		[]byte{0x48, 0x89, 0xfe},              // mov %rdi,%rsi
		[]byte{0x48, 0x85, 0xf6, 0x74, skip},  // return if no time is wanted
		addMicros, []byte{0xc3})
	starts[2] = len(code)
	code = append(code,
		0x57, 0x50, 0x50, // push %rdi, and room for a timespec
		0x31, 0xff, 0x48, 0x89, 0xe6, // CLOCK_REALTIME; mov %rsp,%rsi
		0xe8) // call clock_gettime
	code = le.AppendUint32(code, uint32(starts[0]-len(code)-4))
	return append(code,
		0x58, 0x59, 0x5f, // pop the seconds to %rax, the fraction, and %rdi
		0x48, 0x85, 0xff, 0x74, 3, 0x48, 0x89, 0x07, // store them at (%rdi), unless that is null
		0xc3), starts
}

// skewed is the image whose clock functions jump to code with that offset.
func (v vdso) skewed(offset time.Duration) []byte {
	image := slices.Clone(v.image)
	code, starts := clockCode(offset)
	copy(image[v.spare:], code)
	for i, entry := range v.entries {
		image[entry] = 0xe9
		binary.LittleEndian.PutUint32(image[entry+1:], uint32(v.spare+starts[i]-entry-jumpSize))
	}
	return image
}

// offsetOf is 0 for any image that skewed did not produce.
func (v vdso) offsetOf(image []byte) time.Duration {
	if len(image) == len(v.image) {
		if offset := time.Duration(binary.LittleEndian.Uint64(image[v.spare:])); bytes.Equal(image, v.skewed(offset)) {
			return offset
		}
	}
	return 0
}

// bytesFor returns the bytes to write at the start of a process's vDSO. A rollback leaves the added code in the
// padding, where nothing calls it, because a thread may still have to return through it.
func (v vdso) bytesFor(offset time.Duration) []byte {
	if offset == 0 {
		return v.image[:v.spare]
	}
	return v.skewed(offset)
}

// splitsJump reports whether a thread that resumes at this offset would execute the middle of a jump instruction.
func (v vdso) splitsJump(at int64) bool {
	return slices.ContainsFunc(v.entries[:], func(entry int) bool { return at > int64(entry) && at < int64(entry+jumpSize) })
}
