package diagnose

import (
	"slices"

	"raftviz/cluster/repair"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
)

// This file asks for the files that were not given.

// filesNotGiven is no fault of the cluster.
const filesNotGiven Cause = "files-not-given"

// awaitsFiles reports whether a WAL or a database of an opened member was not given.
func awaitsFiles(e *evidence.Evidence) bool {
	request, _ := repair.Request(sourcesOf(e))
	return request != nil
}

// askFirst puts the request for such files before all incidents, and removes their advice.
func askFirst(e *evidence.Evidence, all []Incident) []Incident {
	request, how := repair.Request(sourcesOf(e))
	if request == nil {
		return all
	}
	for i := range all {
		all[i].Fix, all[i].destructive = nil, nil
	}
	return slices.Insert(all, 0, Incident{
		Cause: filesNotGiven, weight: notice, Headline: request, Fix: how,
		Explanation: say.New("they can be intact, and can have the newest data. The report advises no repair without them"),
	})
}

// askForDirectories asks for the members of which nothing was opened, nil for none. Their hosts can be lost, so further
// advice follows.
func askForDirectories(e *evidence.Evidence) []*say.Text {
	var unopened []view.NodeID
	for _, s := range sourcesOf(e) {
		if s.Log == nil && !hasCopiedDirectory(e, s.ID) {
			unopened = append(unopened, s.ID)
		}
	}
	if unopened == nil {
		return nil
	}
	return texts(say.New("before you change anything, also open the data directories of %s, unless they are lost", say.Join(unopened, ", ")))
}
