package load

import (
	"strings"
	"testing"
)

// FuzzWindow checks that --since and --until are refused in one line, or select a time that has both ends.
func FuzzWindow(f *testing.F) {
	f.Add("16:37", "16:38:01.5")
	f.Add("2026-12-17", "2026-12-17T16:37:19+02:00")
	f.Add("2026-12-17 16:37Z", "17:00")
	f.Add("", "1970-01-02")
	f.Fuzz(func(t *testing.T, since, until string) {
		w, err := parseWindow(Options{Since: since, Until: until})
		if err != nil {
			if strings.ContainsAny(err.Error(), "\n\x1b") {
				t.Errorf("the error is not one line of text: %q", err)
			}
			return
		}
		if w.since.At > 0 && !w.keep()(w.since.At) || w.since.Dated == w.until.Dated && w.until.At > 0 && !w.keep()(w.until.At) {
			t.Errorf("%+v lacks one of its ends", w)
		}
	})
}

// FuzzOrigin checks that the name of a log's writer is a part of its path.
func FuzzOrigin(f *testing.F) {
	for _, seed := range []string{"pods/etcd-a/etcd/etcd/logs/current.log", "kube-system_etcd-a_0f/etcd/0.log.gz", "etcd-2026-12-17.1.log", "127.0.0.1.txt"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, path string) {
		if pod, container := podOf(path); !strings.Contains(path, pod) || !strings.Contains(path, container) || (pod == "") != (container == "") {
			t.Errorf("the pod is %q, and the container %q", pod, container)
		}
		if name := stem(path); !strings.HasPrefix(path, name) || name == "" && path != "" {
			t.Errorf("the stem is %q", name)
		}
	})
}
