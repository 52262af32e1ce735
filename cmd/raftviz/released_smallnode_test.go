package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"time"

	"github.com/rogpeppe/go-internal/testscript"
	"go.etcd.io/etcd/server/v3/etcdserver/api/snap"
)

// This file has the commands of testdata/released/smallnode.txtar.

// hasKeys is the command haskeys PORT COUNT. It waits until a small node has k1=v1, k2=v2 and so on.
func hasKeys(ts *testscript.TestScript, _ bool, args []string) {
	count, err := strconv.Atoi(args[1])
	ts.Check(err)
	for i := 1; i <= count; i++ {
		await(ts, http.MethodGet, args[0], fmt.Sprint("k", i), "", http.StatusOK, fmt.Sprint("v", i))
	}
}

// replaceText is the command replace FILE TEXT. It replaces the content of a file, which must exist.
func replaceText(ts *testscript.TestScript, _ bool, args []string) {
	ts.Check(os.Remove(ts.MkAbs(args[0])))
	ts.Check(os.WriteFile(ts.MkAbs(args[0]), []byte(args[1]), 0o600))
}

// replaceInSnapshot is the command replacesnap DIR OLD NEW. It replaces a text in the newest snapshot, which must have it.
func replaceInSnapshot(ts *testscript.TestScript, _ bool, args []string) {
	files := snap.New(nil, ts.MkAbs(args[0]))
	newest, err := files.Load()
	ts.Check(err)
	if !bytes.Contains(newest.Data, []byte(args[1])) {
		ts.Fatalf("the snapshot does not have %s", args[1])
	}
	newest.Data = bytes.ReplaceAll(newest.Data, []byte(args[1]), []byte(args[2]))
	ts.Check(files.SaveSnap(*newest))
}

// isDialed is the command dialed URL. It listens at the URL until a process connects.
func isDialed(ts *testscript.TestScript, _ bool, args []string) {
	listener, err := net.Listen("tcp", strings.TrimPrefix(args[0], "http://"))
	ts.Check(err)
	defer listener.Close()
	ts.Check(listener.(*net.TCPListener).SetDeadline(time.Now().Add(time.Minute)))
	conn, err := listener.Accept()
	ts.Check(err)
	ts.Check(conn.Close())
}

// buildSmallNode is the command buildnode FILE [upgraded]. It builds today's small node with the test's own environment,
// which names Go's caches.
func buildSmallNode(ts *testscript.TestScript, _ bool, args []string) {
	build := []string{"build", "-o", ts.MkAbs(args[0])}
	if len(args) > 1 {
		build = append(build, "-overlay", writeUpgradeOverlay(ts))
	}
	if out, err := exec.Command("go", append(build, smallNodeSource)...).CombinedOutput(); err != nil {
		ts.Fatalf("%v: %s", err, out)
	}
}

const smallNodeSource = "../../cluster/program/smallnode"

// writeUpgradeOverlay takes the step for folders of 0.7.0: it adds upgrade.go, and replaces one call in main.go. It returns
// the argument for -overlay.
func writeUpgradeOverlay(ts *testscript.TestScript) string {
	source, err := os.ReadFile(smallNodeSource + "/main.go")
	ts.Check(err)
	upgraded := strings.Replace(string(source), "refuseOldFolder()", "readURLFiles()", 1)
	ts.Check(os.WriteFile(ts.MkAbs("main.go"), []byte(upgraded), 0o600))
	overlay, err := json.Marshal(map[string]map[string]string{"Replace": {
		smallNodeSource + "/upgrade.go": "smallnode/upgrade.go.txt",
		smallNodeSource + "/main.go":    ts.MkAbs("main.go"),
	}})
	ts.Check(err)
	ts.Check(os.WriteFile(ts.MkAbs("overlay.json"), overlay, 0o600))
	return ts.MkAbs("overlay.json")
}
