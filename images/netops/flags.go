package main

import (
	"flag"
	"fmt"
	"io"
	"strconv"
	"strings"
)

// listFlag is a repeatable flag.
type listFlag[T any] struct {
	values []T
	parse  func(string) (T, error)
}

func (l *listFlag[T]) String() string { return fmt.Sprint(l.values) }

func (l *listFlag[T]) Set(text string) error {
	value, err := l.parse(text)
	if err == nil {
		l.values = append(l.values, value)
	}
	return err
}

func parsePid(text string) (int, error) {
	pid, err := strconv.Atoi(text)
	if err != nil || pid < 1 {
		return 0, fmt.Errorf("%q is not a process id", text)
	}
	return pid, nil
}

// containerFlag defines --container, which sets the target's node.
func (p *target) containerFlag(flags *flag.FlagSet) {
	flags.Func("container", "full id of the node's container", func(text string) (err error) {
		p.Container, err = parseContainer(text)
		return err
	})
}

// parseFlags rejects positional arguments, so that a value without its flag is not silently ignored.
func parseFlags(flags *flag.FlagSet, args []string) error {
	flags.SetOutput(io.Discard)
	if err := flags.Parse(args); err != nil {
		return usageError{flags.Name() + ": " + err.Error()}
	}
	if flags.NArg() > 0 {
		return usageError{fmt.Sprintf("%s: unexpected argument %q", flags.Name(), strings.Join(flags.Args(), " "))}
	}
	return nil
}
