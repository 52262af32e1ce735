package main

import (
	"net"
	"net/http"
	"os"
	"os/exec"
	"strconv"
	"time"
)

// This file is added to the small node. A request needs some time to reach its handler, and the process loses a second then,
// within a system call.

func stall(_ net.Conn, state http.ConnState) {
	if state == http.StateActive {
		_ = exec.Command("sh", "-c", "kill -STOP $0; sleep 1; kill -CONT $0; sleep 0.1", strconv.Itoa(os.Getpid())).Run()
		<-time.After(100 * time.Millisecond)
		<-time.After(20 * time.Millisecond)
	}
}
