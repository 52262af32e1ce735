package load

import (
	"cmp"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"raftviz/cluster/evidence/logs"
)

var (
	// podPath matches the log of a container in must-gather, /var/log/pods and /var/log/containers. Its groups are the
	// pod and the container.
	podPath = regexp.MustCompile(`([^/]+)/([^/]+)/[^/]+/logs/(?:current|previous|rotated/)[^/]*$` +
		`|[^/_]+_([^/_]+)_[0-9a-f-]+/([^/]+)/\d+\.log[^/]*$|([^/_]+)_[^/_]+_([^/_]+)-[0-9a-f]{64}\.log$`)
	// fileEnd matches the extensions of a file, and the marks of rotation before them.
	fileEnd = regexp.MustCompile(`(?i)([._-](previous|prev|old)|-\d{4}-?\d\d-?\d\d[T\d.-]*)?(\.\d+)?(\.(` + logExtensions + `|gz|xz|zst|bz2)\b.*)?$`)
	address = regexp.MustCompile(`^[^.]*\d(\.\d+){3}`)
)

// podOf returns the pod and the container that a path names, "" if it names none.
func podOf(path string) (pod, container string) {
	m := podPath.FindStringSubmatch(filepath.ToSlash(path))
	if m == nil {
		return "", ""
	}
	return m[1] + m[3] + m[5], m[2] + m[4] + m[6]
}

// setOrigins names the writer of each log after its pod or its file. If files in several folders have the same name,
// the part in which the folders differ is the name.
func setOrigins(all []*logs.Log) {
	byName := map[string][]*logs.Log{}
	for _, l := range all {
		if l.Origin, _ = podOf(l.File.Path); l.File.Path == "-" {
			l.Origin = "stdin"
		} else if base := filepath.Base(l.File.Path); l.Origin == "" {
			name := cmp.Or(address.FindString(base), base[:fileEnd.FindStringIndex(base)[0]], base)
			byName[name] = append(byName[name], l)
		}
	}
	for name, same := range byName {
		folders := make([][]string, len(same))
		for i, l := range same {
			folders[i] = strings.Split(filepath.Dir(l.File.Path), string(filepath.Separator))
		}
		for range 2 { // remove the common beginning, and then the common end
			n := 0
			for !slices.ContainsFunc(folders, func(f []string) bool { return n == len(f) || f[n] != folders[0][n] }) {
				n++
			}
			for i := range folders {
				folders[i] = folders[i][n:]
				slices.Reverse(folders[i])
			}
		}
		for i, l := range same {
			l.Origin = cmp.Or(strings.Trim(strings.Join(folders[i], "/"), "./"), name)
		}
	}
}

const logExtensions = `log|txt|out|err|json|jsonl|ndjson|csv|tsv`
