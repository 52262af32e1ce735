package main

import (
	"bytes"
	"errors"
	"fmt"
	"net/http"
	"os/exec"
	"strings"
	"testing"
	"time"
)

// A member has acknowledged writes and then loses its disk. If it started again with an empty
// directory, it could help to elect a third member that lacks the writes.
func TestMemberThatLostItsFilesDoesNotStart(t *testing.T) {
	t.Parallel()
	c := newProcessCluster(t)
	for id := range 2 {
		c.start(id)
	}
	for id := range 2 {
		c.waitUntilServes(id)
	}
	const writes = 50
	for i := range writes {
		c.askUntil(http.MethodPut, 0, fmt.Sprintf("key-%d?wait=commit", i), "1", http.StatusNoContent)
	}
	c.kill(1)

	var stderr bytes.Buffer
	p := exec.Command("raftviz", "live", "--headless", "--id", "2", "--cluster", c.peers,
		"--port", fmt.Sprint(c.ports[1]), "--data-dir", t.TempDir())
	p.Stderr = &stderr
	ended := p.Run()
	if exit, ok := errors.AsType[*exec.ExitError](ended); !ok || exit.ExitCode() != 1 {
		t.Errorf("n2 ended with %v, want exit status 1", ended)
	}
	want := "live: n2 has no files, but n1 knows that n2 has acknowledged entries or voted before; " +
		"remove n2, and add a new member with an unused ID and an empty directory\n"
	if stderr.String() != want {
		t.Errorf("n2 wrote %q, want %q", stderr.String(), want)
	}

	// A member that starts for the first time joins and gets all writes.
	c.start(2)
	for i := range writes {
		c.askUntil(http.MethodGet, 2, fmt.Sprintf("key-%d?consistency=linearizable", i), "", http.StatusOK)
	}
}

// askUntil sends a request until the node answers with the status, because the node may not know a leader yet.
func (c *processCluster) askUntil(method string, id int, path, body string, status int) {
	c.Helper()
	got, answer := 0, ""
	for range 200 {
		if got, answer = c.ask(method, id, path, body); got == status {
			return
		}
		time.Sleep(50 * time.Millisecond)
	}
	c.Fatalf("%s %s: the last answer is %d %s, want %d", method, path, got, strings.TrimSpace(answer), status)
}
