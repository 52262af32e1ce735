package logs

import (
	"regexp"
	"slices"
)

// section is the part of a file below a header. The zero value is a file without headers.
type section struct {
	// title names a pod, a container, a file or a program.
	title string
	// container is the name of the container, "" if the header does not name one.
	container string
}

var (
	// titled matches the headers of `minikube logs`, head and tail: "==> etcd [41c09e7d22ab] <==", "==> alpha.log <==".
	titled = regexp.MustCompile(`^(?:\* )?==> (.+?)( \["?[0-9a-f]+"?\])? <==\s*$`)
	// ofMinikube matches the titles of minikube's other sections. They count as containers, because some quote etcd's errors.
	ofMinikube = regexp.MustCompile(`^(Audit|Last Start|Docker|containerd|CRI-O|container status|describe nodes|dmesg|kernel|kubelet)$`)
	// dumped matches the lines around a log in `kubectl cluster-info dump`.
	dumped = regexp.MustCompile(`^==== (START|END) logs for container (\S+) of pod \S*?([^/\s]+) ====`)
	// dumpStart matches the beginning of such a dump, which is a JSON document but no export.
	dumpStart = regexp.MustCompile(`^\s*\{\s*("apiVersion": "v1",\s*)?"kind": "NodeList"`)
)

// betweenLogs is the section of the Kubernetes objects in a dump. They quote lines of any program.
var betweenLogs = section{title: "objects", container: "objects"}

// sectionOf returns the section that a line begins. ok is false if the line is no header.
func sectionOf(line []byte) (s section, ok bool) {
	if !hasPrefix(line, "==") && !hasPrefix(line, "* ==") {
		return s, false
	}
	if m := titled.FindSubmatch(line); m != nil {
		s.title = string(m[1])
		if m[2] != nil || ofMinikube.Match(m[1]) {
			s.container = s.title
		}
		return s, true
	}
	switch m := dumped.FindSubmatch(line); {
	case m == nil:
		return s, false
	case string(m[1]) == "END":
		return betweenLogs, true
	default:
		return section{title: string(m[3]) + "/" + string(m[2]), container: string(m[2])}, true
	}
}

// hasSections reports whether one of some rows is a header.
func hasSections(rows [][]byte) bool {
	return slices.ContainsFunc(rows, func(row []byte) bool {
		_, ok := sectionOf(row)
		return ok
	})
}
