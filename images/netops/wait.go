package main

import (
	"io"
	"os"
	"os/signal"
	"syscall"
)

// runWait keeps the netops container alive for docker exec, which takes a tenth of the time of starting a container.
func runWait(args []string, _ io.Writer) error {
	if len(args) > 0 {
		return usageError{"wait: takes no options"}
	}
	ended := make(chan os.Signal, 1)
	signal.Notify(ended, syscall.SIGTERM, syscall.SIGINT)
	<-ended
	return nil
}
