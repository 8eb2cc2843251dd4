// Command pause holds the namespaces of a pod: it waits for a signal and reaps orphaned children.
//
// With -v it prints its version and ends, which is what the Job of kubeadm's upgrade check runs.
package main

import (
	"fmt"
	"os"
	"os/signal"
	"syscall"
)

var version string // set by the linker

func main() {
	if len(os.Args) > 1 && os.Args[1] == "-v" {
		fmt.Println("pause", version)
		return
	}
	signals := make(chan os.Signal, 16)
	signal.Notify(signals, syscall.SIGINT, syscall.SIGTERM, syscall.SIGCHLD)
	for received := range signals {
		if received != syscall.SIGCHLD {
			return
		}
		for {
			// Several children may have ended behind one signal.
			if child, err := syscall.Wait4(-1, nil, syscall.WNOHANG, nil); err != nil || child <= 0 {
				break
			}
		}
	}
}
