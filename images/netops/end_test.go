package main

import (
	"bufio"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

func TestEndSparesOtherFaultsAndOtherTestbeds(t *testing.T) {
	// The shell runs the script "burn", so its command line is that of a fault process.
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "burn"), []byte("echo; read line; exit 0\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	start := func(tag, container string) (survived func() bool) {
		command := exec.Command("bash", "burn", "--tag", tag, "--container", container)
		command.Args[0], command.Dir = marker+"-netops", dir
		stdin, _ := command.StdinPipe()
		stdout, _ := command.StdoutPipe()
		if err := command.Start(); err != nil {
			t.Fatal(err)
		}
		if _, err := bufio.NewReader(stdout).ReadString('\n'); err != nil {
			t.Fatal(err)
		}
		return func() bool {
			stdin.Close()
			return command.Wait() == nil
		}
	}
	own, otherFault, otherTestbed := start("aaaa", someNode), start("bbbb", someNode), start("aaaa", otherNode)

	err := runEnd([]string{"--tag", "aaaa", "--container", someNode}, io.Discard)

	if got := [3]bool{own(), otherFault(), otherTestbed()}; err != nil || got != [3]bool{false, true, true} {
		t.Errorf("survived: %v, %v", got, err)
	}
}
