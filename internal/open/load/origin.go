package load

import (
	"cmp"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"raftviz/cluster/say"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/logs"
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

// containerOf returns the container that the header or the path of a log names, "" for none.
func containerOf(l *logs.Log) string {
	_, container := podOf(l.File.Path)
	return cmp.Or(l.Container, container)
}

func isEtcdContainer(name string) bool { return name == "etcd" }

// stem returns the name of a file without the parts in which rotated files differ.
func stem(name string) string {
	return cmp.Or(address.FindString(name), name[:fileEnd.FindStringIndex(name)[0]], name)
}

func hostOf(l *logs.Log) string {
	return stem(strings.TrimSuffix(strings.TrimPrefix(l.Host, "pod/"), "/etcd"))
}

// fromStdin is the origin of standard input.
const fromStdin = "stdin"

// generalName matches the names that the files or the hosts of all members can have.
var generalName = regexp.MustCompile(`(?i)^(etcd(\.service)?|journal(ctl)?|syslog|messages|daemon|logs?|out(put)?|std(in|out|err)|localhost)$`)

// nameOf returns the name for the writer of a log: its origin, or its host if only that says who it is.
func nameOf(l *logs.Log) string {
	if l.Host != "" && generalName.MatchString(l.Origin) && !generalName.MatchString(hostOf(l)) {
		return hostOf(l)
	}
	return l.Origin
}

// setOrigins names the writer of each log after its host, pod or file. If files in several folders have the same name,
// the part in which the folders differ is the name.
func setOrigins(all []*logs.Log) {
	byName := map[string][]*logs.Log{}
	shared := map[string]bool{} // the files of several hosts
	for i := 1; i < len(all); i++ {
		if a, b := all[i-1], all[i]; a.File.Path == b.File.Path && a.Host != b.Host && a.Host != "" && b.Host != "" {
			shared[a.File.Path] = true
		}
	}
	for _, l := range all {
		if l.Origin, _ = podOf(l.File.Path); shared[l.File.Path] && l.Host != "" {
			l.Origin = hostOf(l)
		} else if l.File.Path == "-" {
			l.Origin = fromStdin
		} else if l.Origin == "" {
			name := stem(filepath.Base(l.File.Path))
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

// ofMembers returns the logs that members wrote. Bundles and exports also have the logs of other programs, whose lines
// can look like etcd's. named has the logs that the user asked for.
func ofMembers(all []*logs.Log, named map[*logs.Log]bool) []*logs.Log {
	sure, origins := map[*logs.Log]bool{}, map[string]bool{}
	for _, l := range all {
		hasID := l.File.Member != 0 || slices.ContainsFunc(l.Lines, func(l evidence.Line) bool { return l.Member != 0 })
		isCalledEtcd := named[l] || l.EtcdFailed || isEtcdContainer(containerOf(l))
		if sure[l] = hasID || isCalledEtcd || !isOtherProgram(l) && hasRaft(l); sure[l] {
			origins[l.Origin] = true
		}
	}
	return slices.DeleteFunc(slices.Clone(all), func(l *logs.Log) bool { return !sure[l] && (!origins[l.Origin] || isOtherProgram(l)) })
}

// otherProgram matches the names of the programs that usually run beside etcd.
var otherProgram = regexp.MustCompile(`kubelet|containerd|crio|apiserver|kube-(scheduler|controller|proxy)|operator|coredns|etcd-(metrics|readyz)|etcdctl`)

func isOtherProgram(l *logs.Log) bool {
	container := containerOf(l)
	mayBeEtcd := container == "" || isEtcdContainer(container) || strings.Contains(l.Container, "etcd") // such as etcd-container
	return !mayBeEtcd || otherProgram.MatchString(l.Host+" "+filepath.Base(l.File.Path))
}

// ofOneGroup returns the logs of the Fabric channel with the most lines. Each channel has its own terms and leaders.
func (f *inputs) ofOneGroup(all []*logs.Log) []*logs.Log {
	lines := map[string]int{}
	for _, l := range all {
		lines[l.Group] += len(l.Lines)
	}
	if delete(lines, ""); len(lines) < 2 {
		return all
	}
	groups := slices.Sorted(maps.Keys(lines))
	best := slices.MaxFunc(groups, func(a, b string) int { return lines[a] - lines[b] })
	f.problems = append(f.problems, evidence.Problem{Text: say.New(
		"The logs have several channels (%s), and only %s is shown. Select the lines of another channel with grep.", strings.Join(groups, ", "), best)})
	return slices.DeleteFunc(all, func(l *logs.Log) bool { return l.Group != "" && l.Group != best })
}
