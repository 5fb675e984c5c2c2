package main

import (
	"bufio"
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"testing"
	"time"
)

func anyProcess() bool { return true }

func skewable(t *testing.T) vdso {
	if runtime.GOARCH != "amd64" {
		t.Skip("needs amd64")
	}
	original, err := originalVDSO()
	if err != nil {
		t.Fatal(err)
	}
	return original
}

// With CLOCK_READER set, the test binary is a Go program whose threads keep reading the clock.
func TestMain(m *testing.M) {
	if os.Getenv("CLOCK_READER") == "" {
		os.Exit(m.Run())
	}
	start := time.Now()
	for range 2 {
		go func() {
			for time.Since(start) < time.Minute {
				_ = time.Now()
			}
			panic("the monotonic clock has jumped")
		}()
	}
	if printOffset(os.Stdin, os.Stdout) != nil {
		os.Exit(1)
	}
}

func goReader() *exec.Cmd {
	reader := exec.Command(os.Args[0])
	reader.Env = append(os.Environ(), "CLOCK_READER=1")
	return reader
}

func TestAGoProgramReadsTheSkewedTime(t *testing.T) {
	original := skewable(t)
	for _, offset := range []time.Duration{999 * time.Millisecond, -250 * time.Millisecond, -48 * time.Hour, 87600 * time.Hour} {
		ahead, err := original.measure(goReader(), offset)
		if err != nil || ahead.Round(time.Millisecond) != offset {
			t.Errorf("%s: got %s, %v", offset, ahead, err)
		}
	}
	if own, _, _ := vdsoOf(os.Getpid()); original.offsetOf(own) != 0 {
		t.Error("another process's clock is skewed")
	}
}

func TestABusyProgramSurvivesManyChangesAndGetsItsClockBack(t *testing.T) {
	original := skewable(t)
	reader := goReader()
	in, _ := reader.StdinPipe()
	pipe, _ := reader.StdoutPipe()
	if err := reader.Start(); err != nil {
		t.Fatal(err)
	}
	defer reader.Wait()
	defer in.Close()
	answers := bufio.NewReader(pipe)
	answers.ReadString('\n')
	for n := range 30 {
		if changed, err := original.skew(reader.Process.Pid, time.Duration((n+1)%3)*time.Hour, anyProcess); !changed || err != nil {
			t.Fatalf("change %d: %v, %v", n, changed, err)
		}
	}
	in.Close()
	var ahead time.Duration
	if _, err := fmt.Fscan(answers, &ahead); err != nil || ahead.Round(time.Second) != 0 {
		t.Errorf("got %s, %v", ahead, err)
	}
}

// Bash reads $EPOCHREALTIME with gettimeofday, and Perl its time with time.
func TestProgramsOfTheCLibraryReadTheSkewedTime(t *testing.T) {
	original := skewable(t)
	const offset = -24*time.Hour - 500*time.Millisecond
	for _, program := range [][]string{
		{"bash", "-c", `echo; read; echo ${EPOCHREALTIME//[.,]/}000`},
		{"perl", "-e", `$| = 1; print "\n"; <STDIN>; print time, "000000000\n"`},
	} {
		before := time.Now()
		nanos, err := original.measure(exec.Command(program[0], program[1:]...), offset)
		seen := time.Unix(0, int64(nanos)).Add(-offset)
		if err != nil || seen.Before(before.Add(-time.Second)) || seen.After(time.Now()) {
			t.Errorf("%s: got %s, %v", program[0], seen, err)
		}
	}
}

func TestAModifiedVDSOIsNotRecognizedAsSkewed(t *testing.T) {
	original := skewable(t)
	image := original.skewed(time.Hour)
	recognized := original.offsetOf(image)
	image[original.spare+20]++
	if changed := original.offsetOf(image); recognized != time.Hour || changed != 0 {
		t.Errorf("got %s and %s", recognized, changed)
	}
}
