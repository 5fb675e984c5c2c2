package main

import (
	"bytes"
	"context"
	"errors"
	"strings"
	"testing"
)

func TestUsageErrorsExitWithTwoAndAReason(t *testing.T) {
	for line, reason := range map[string]string{
		"":                                      "no command given",
		"cut":                                   `unknown command "cut"`,
		"link":                                  "specify down, up or state",
		"link off --container-pid 1":            `"off" is not one of down, up, state`,
		"link down":                             "at least one --container-pid",
		"link down --container-pid zero":        `"zero" is not a process id`,
		"link down --container-pid -4":          `"-4" is not a process id`,
		"link down --container-pid 12 34":       `unexpected argument "34"`,
		"link down --pid 12 --container-pid 12": "12 is given twice",
		"link down --nic eth1":                  "-nic",
		"wait long":                             "takes no options",
		"pod freeze --container 12":             "is not the full id of a container",
		"pod freeze":                            "specify --container and --pod",
		"traffic":                               "specify set, clear or list",
		"traffic clear":                         `"" is not a valid tag`,
		"traffic set --tag abcd --wanted {":     "--wanted",
		"delay --tag abcd":                      "--container",
		"burn --tag abcd":                       "specify --tag and --container",
		"power":                                 "specify off, freeze or thaw",
		"power on":                              `"on" is not one of off, freeze, thaw`,
		"power off":                             "at least one --container-pid",
		"clock now":                             "takes no options",
		"serve me":                              "takes no options",
		"end":                                   "at least one --container",
		"load look":                             "at least one --container",
		"limits all":                            "unexpected argument",
		"disk fill":                             "absolute --path",
		"reach --wanted {":                      "reach: --wanted",
		"reach --wanted [] --timeout 0s":        "must be positive",
		"reach --wanted [] --timeout 500":       `"500"`,
		"processes":                             "at least one --container",
	} {
		var out, stderr bytes.Buffer
		if code := dispatch(context.Background(), strings.Fields(line), &out, &stderr); code != exitUsage {
			t.Errorf("%q: exit code %d, want %d", line, code, exitUsage)
		}
		if first, _, _ := strings.Cut(stderr.String(), "\n"); !strings.Contains(first, reason) {
			t.Errorf("%q: printed %q, want it to contain %q", line, first, reason)
		}
		if out.Len() > 0 {
			t.Errorf("%q: wrote %q to stdout", line, out.String())
		}
	}
}

func TestAMissingProcessExitsWithOneAndOneLine(t *testing.T) {
	line := "link down --container-pid 4194999 --container-pid 4194998"
	var out, stderr bytes.Buffer
	if code := dispatch(context.Background(), strings.Fields(line), &out, &stderr); code != exitFailed {
		t.Errorf("%q: exit code %d, want %d (%s)", line, code, exitFailed, stderr.String())
	}
	if !strings.Contains(stderr.String(), "pid 4194999: no such process") || strings.Count(stderr.String(), "\n") != 1 {
		t.Errorf("%q: printed %q, want one line about pid 4194999", line, stderr.String())
	}
}

func TestJoinedErrorsStayOnOneLine(t *testing.T) {
	joined := errors.Join(errors.New("first"), errors.New("second"))
	if got := oneLine(joined); got != "first; second" {
		t.Errorf("got %q", got)
	}
}

func TestTargetsInJSONNeedAFullContainerID(t *testing.T) {
	for _, command := range []string{"traffic set --tag abcd", "reach"} {
		err := runCommand(context.Background(), strings.Fields(command+` --wanted [{"container":"not-a-container"}]`), &bytes.Buffer{})
		if !errors.As(err, &usageError{}) || !strings.Contains(err.Error(), "not the full id") {
			t.Errorf("%s: got %v", command, err)
		}
	}
	if (target{}).validate() == nil {
		t.Error("an empty id was accepted")
	}
}
