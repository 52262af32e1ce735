package debug

import (
	"context"
	"os"
	"strings"

	"raftviz/cluster/debuggee"
	"raftviz/internal/debug/build"
	"raftviz/internal/debug/procgroup"
)

// Download is the progress of a download of raftexample.
type Download struct {
	// Source is the module that has raftexample, with its version.
	Source string
	// Begun counts the downloads that Go has started. Modules counts all needed modules, also those in its cache.
	Begun, Modules int
	// HasEnded is set in the last call, also after a failure.
	HasEnded bool
}

// exampleSnapshotEntries is one more than raftexample's defaultSnapshotCount and snapshotCatchUpEntriesN.
const exampleSnapshotEntries = 10_001

// namesExample reports whether an argument means etcd's raftexample. A file with that name is usually its executable.
func namesExample(dir string) bool {
	info, err := os.Stat(dir)
	isFolder := err == nil && info.IsDir()
	return dir == build.ExampleName && !isFolder
}

// ExampleNeedsDownload reports whether BuildExample would download something. It uses no network.
func ExampleNeedsDownload(ctx context.Context) bool {
	if !procgroup.Supported {
		return false
	}
	work, err := os.MkdirTemp("", "lookup-")
	if err != nil {
		return true
	}
	defer os.RemoveAll(work)
	return build.LacksExample(ctx, work)
}

// BuildExample is BuildWith for etcd's raftexample, also if a folder has that name.
func BuildExample(ctx context.Context, o Options) (*debuggee.Program, error) {
	if !procgroup.Supported {
		return nil, build.WithoutExample(errNeedsUnix)
	}
	progress := Download{Source: build.ExampleModule + " " + build.ExampleVersion, Modules: build.ExampleModules()}
	downloading := func(module string) {
		if progress.HasEnded = module == ""; !progress.HasEnded {
			progress.Begun++
		}
		if o.Downloading != nil {
			o.Downloading(progress)
		}
	}
	example := &debuggee.Example{Version: strings.TrimPrefix(build.ExampleVersion, "v"), SnapshotEntries: exampleSnapshotEntries}
	return target{ctx: ctx, dir: build.ExampleName, example: example, downloading: downloading}.buildWith(o)
}
