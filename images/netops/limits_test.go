package main

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestOnlyALimitThatIsTooLowIsRaised(t *testing.T) {
	dir := t.TempDir()
	write := func(setting, value string) string {
		file := filepath.Join(dir, strings.ReplaceAll(setting, ".", "/"))
		if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(file, []byte(value), 0o644); err != nil {
			t.Fatal(err)
		}
		return file
	}
	low, high := write("fs.inotify.max_user_instances", "128\n"), write("kernel.pid_max", "4194304\n")
	var out bytes.Buffer
	if err := raiseLimits(dir, true, json.NewEncoder(&out)); err != nil || !strings.Contains(out.String(), `"raised":false`) {
		t.Fatalf("the dry run reported %s, %v", out.String(), err)
	}
	out.Reset()
	if err := raiseLimits(dir, false, json.NewEncoder(&out)); err != nil {
		t.Fatal(err)
	}
	if want := `{"setting":"fs.inotify.max_user_instances","present":128,"least":1024,"raised":true}` + "\n"; out.String() != want {
		t.Errorf("got %s", out.String())
	}
	for file, want := range map[string]string{low: "1024", high: "4194304\n"} {
		if got, _ := os.ReadFile(file); string(got) != want {
			t.Errorf("%s: %q", file, got)
		}
	}
}
