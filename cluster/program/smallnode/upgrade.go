// This file serves the folders and the clients of the program that raftviz 0.7.0 wrote. A new project deletes it.

package main

import (
	"context"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"
)

// ownHandler is the handler that http.go gives to the server.
var ownHandler = clientServer.Handler

func init() {
	upgradeFolder = readURLFiles
	clientServer.Handler = http.HandlerFunc(serveOldKeys)
}

// readURLFiles reads the records of the members from files such as url-4. They are part of the next snapshot.
func readURLFiles() {
	names, err := filepath.Glob("url-*")
	must(err)
	records := memberRecords{}
	for _, name := range names {
		member, err := strconv.ParseUint(strings.TrimPrefix(name, "url-"), 10, 64)
		if err != nil {
			continue // the node has not written this file
		}
		record, err := os.ReadFile(name)
		must(err)
		records[member] = string(record)
	}
	members.set(raftpb.ConfState{}, records)
}

// serveOldKeys stands before ownHandler. In 0.7.0, wait=commit was part of the key. So a client that has put such a URI
// must get its value back from the same URI.
func serveOldKeys(w http.ResponseWriter, r *http.Request) {
	key, hasParameter := cutParameter(r.RequestURI, waitForCommit)
	if !hasParameter {
		ownHandler.ServeHTTP(w, r)
		return
	}
	oldKey, _ := cutParameter(r.RequestURI, linearizable)
	switch {
	case r.Method == http.MethodGet && !isStored(r.RequestURI) && !isStored(oldKey):
		r.RequestURI = key
		ownHandler.ServeHTTP(w, r)
	case r.Method == http.MethodPut && isStored(r.RequestURI):
		putBothKeys(w, r)
	default:
		ownHandler.ServeHTTP(w, r)
	}
}

// putBothKeys sets the key that is the whole URI, and then lets ownHandler set the key without the parameter.
func putBothKeys(w http.ResponseWriter, r *http.Request) {
	value, isText := readText(w, r)
	if !isText {
		http.Error(w, usage, http.StatusBadRequest)
		return
	}
	ctx, cancel := context.WithTimeout(r.Context(), requestTimeout)
	defer cancel()
	if outcome, err := proposeAndWait(ctx, command{Op: opPut, Key: r.RequestURI, Val: value}); err != nil {
		answer(w, outcome, err)
		return
	}
	r.Body = io.NopCloser(strings.NewReader(value))
	ownHandler.ServeHTTP(w, r)
}

func isStored(key string) bool {
	_, found := store.lookup(key)
	return found
}
