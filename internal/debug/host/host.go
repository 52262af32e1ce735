// Package host runs the processes of a user's program on this machine: it gives them folders, ports and arguments, and
// reads their notes and their output.
package host

import (
	"context"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	"raftviz/cluster/debuggee"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Config says how a program runs.
type Config struct {
	Executable string
	// Arguments is a result of the function Arguments.
	Arguments []string
	// ShownNames has the names of the user's files, by their names in a stack trace.
	ShownNames map[string]string
	// Patience is the time after which a statement counts as still running.
	Patience time.Duration
	// NodeFiles is a folder whose content each new node gets, "" for none.
	NodeFiles string
	// RecordsLines switches the recording on, if the executable has it.
	RecordsLines bool
}

// Host has the folders and the ports of one cluster. It implements debuggee.Host.
type Host struct {
	Config
	ctx context.Context
	dir string
	ports
	// portNames replaces the ports in a text, which differ in each run.
	portNames *strings.Replacer
}

// New returns a host with a temporary folder. Its processes are killed when ctx ends.
func New(ctx context.Context, c Config) (*Host, error) {
	temporary, err := filepath.Abs(os.TempDir()) // the processes run in other folders
	if err != nil {
		return nil, err
	}
	ports, err := reservePorts()
	if err != nil {
		return nil, err
	}
	h := &Host{Config: c, ctx: ctx, ports: ports}
	var names []string
	for id := view.NodeID(1); id <= view.MaxNodes; id++ {
		names = append(names,
			fmt.Sprint(":", h.clientPort(id)), fmt.Sprintf(":{port of %v}", id),
			fmt.Sprint(":", h.peerPort(id)), fmt.Sprintf(":{peerport of %v}", id),
			fmt.Sprint([]byte(h.URL(id))), fmt.Sprintf("{URL of %v}", id)) // as raft logs the Context of a ConfChange
	}
	h.portNames = strings.NewReplacer(names...)
	h.dir, err = os.MkdirTemp(temporary, "nodes-")
	return h, err
}

// changeID matches a ConfChange in raft's log, whose last field is its ID. A program often takes a random number.
var changeID = regexp.MustCompile(`(\{ConfChange\w+ \d+ (?:\[[\d ]*\]|\{URL of \w+\})) [1-9]\d*\}`)

// sameInEachRun replaces the ports and the IDs of changes in a line of raft's log.
func (h *Host) sameInEachRun(line string) string {
	return changeID.ReplaceAllString(h.portNames.Replace(line), "$1 {ID}}")
}

// URL returns the peer URL of a node.
func (h *Host) URL(id view.NodeID) string { return fmt.Sprint("http://127.0.0.1:", h.peerPort(id)) }

// Start starts the process of a node in the node's own folder.
func (h *Host) Start(place debuggee.Place) (debuggee.Pipe, error) {
	dir, err := h.folderOf(place.ID)
	if err != nil {
		return nil, err
	}
	return h.startProcess(place, dir)
}

// folderOf returns the folder of a node. It makes it before the first start.
func (h *Host) folderOf(id view.NodeID) (string, error) {
	dir := filepath.Join(h.dir, id.String())
	switch err := os.Mkdir(dir, 0o700); {
	case os.IsExist(err):
		return dir, nil
	case err != nil || h.NodeFiles == "":
		return dir, err
	}
	return dir, os.CopyFS(dir, os.DirFS(h.NodeFiles))
}

// CheckNodeFiles returns an error unless a folder can be Config.NodeFiles. Through a link, the nodes would share the user's files.
func CheckNodeFiles(dir string) error {
	if info, err := os.Stat(dir); err != nil || !info.IsDir() {
		return say.Errorf("%s is no folder", dir)
	}
	return fs.WalkDir(os.DirFS(dir), ".", func(path string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() && !entry.Type().IsRegular() {
			return say.Errorf("%s is a link or a special file; allowed are plain files and folders", filepath.Join(dir, path))
		}
		return err
	})
}

// Close removes the folders. The caller must have killed the processes.
func (h *Host) Close() error {
	_ = h.claim.Close()
	return os.RemoveAll(h.dir)
}
