package main

import (
	"bytes"
	"errors"
	"io/fs"
	"path/filepath"

	"go.etcd.io/etcd/server/v3/storage/wal"
	"go.etcd.io/etcd/server/v3/storage/wal/walpb"
	"go.uber.org/zap"

	"raftviz/internal/live/upstream"
)

// committed counts the PUTs that a stopped cluster has committed. If a node has received a snapshot, its
// WAL lacks some of them. So the highest count of all nodes is the right one.
func committed(nodes []*upstream.Node) (count int, err error) {
	errs := make([]error, len(nodes))
	for i, n := range nodes {
		var got int
		got, errs[i] = logged(n)
		count = max(count, got)
	}
	if count == 0 {
		return 0, errors.Join(errs...)
	}
	return count, nil
}

// logged counts the committed PUTs in the WAL of a node. Neither program reports them over HTTP.
func logged(n *upstream.Node) (count int, err error) {
	dir, err := walDir(n.Dir)
	if err != nil {
		return 0, err
	}
	w, err := wal.OpenForRead(zap.NewNop(), dir, walpb.Snapshot{})
	if err != nil {
		return 0, err
	}
	defer func() { _ = w.Close() }()
	_, state, entries, err := w.ReadAll()
	if err != nil {
		return 0, err
	}
	for _, e := range entries {
		if e.Index <= state.Commit && bytes.Contains(e.Data, []byte(keyPrefix)) {
			count++
		}
	}
	return count, nil
}

// walDir returns the directory of the WAL below a directory.
func walDir(dir string) (found string, err error) {
	err = filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		if err == nil && filepath.Ext(path) == ".wal" {
			found = filepath.Dir(path)
		}
		return err
	})
	if err == nil && found == "" {
		err = errors.New("no WAL in " + dir)
	}
	return found, err
}
