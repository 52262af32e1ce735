package load

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// TestOnlyTheSectionsOfEtcdAreRead has files with the logs of many containers, the newer one first.
func TestOnlyTheSectionsOfEtcdAreRead(t *testing.T) {
	t.Parallel()
	const (
		foreign = "2021/10/11 14:46:30 listening\npanic: assignment to entry in nil map\n"
		client  = `{"level":"warn","ts":"2021-10-11T14:46:31.1Z","logger":"etcd-client","msg":"retrying of unary invoker failed","error":"context canceled"}` + "\n"
		newer   = `{"level":"info","ts":"2021-10-11T14:50:00.1Z","msg":"starting an etcd server"}` + "\n"
		older   = `{"level":"info","ts":"2021-10-11T14:40:00.1Z","msg":"closed etcd server","name":"wren"}` + "\n"
	)
	dump := func(pod, container, log string) string {
		return "==== START logs for container " + container + " of pod kube-system/" + pod + " ====\n" + log +
			"==== END logs for container " + container + " of pod kube-system/" + pod + " ====\n"
	}
	for name, c := range map[string]struct{ text, want string }{
		"minikube": {
			"==> kube-apiserver [0a] <==\n" + client + "==> etcd [1b] <==\n" + newer + "\n==> etcd [2c] <==\n" + older + "==> shop [3d] <==\n" + foreign + "==> kubelet <==\n" + foreign,
			"wren 10-11 14:40:00:7, wren 10-11 14:50:00:4"},
		"cluster-info dump": {
			"{\n    \"kind\": \"NodeList\",\n    \"message\": \"panic: quoted\"\n}\n" + dump("etcd-wren", "etcd", older) + foreign + dump("shop-1", "shop", foreign),
			"wren 10-11 14:40:00:6"},
		"a quoted line":        {"==> Last Start <==\n" + newer + `==> etcd ["2c"] <==` + "\n" + older, "wren 10-11 14:40:00:4"},
		"another name":         {dump("db", "etcd-container", older) + dump("db", "etcd-backup", foreign), "wren 10-11 14:40:00:2"},
		"only a panic of etcd": {"==> etcd [1b] <==\n" + fails + "\n==> shop [3d] <==\n" + foreign, "etcd 10-11 14:46:25:2"},
		"tail of two files":    {"==> a.log <==\n" + leads + "\n\n==> b.log <==\n" + follows + "\n", "a 10-11 14:46:23:2, b 10-11 14:46:24:5"},
		"no headers":           {newer + strings.Replace(newer, ":50:", ":30:", 1) + older, "wren 10-11 14:30:00:2, wren 10-11 14:40:00:3, wren 10-11 14:50:00:1"},
		"only other programs":  {"==> shop [3d] <==\n" + foreign, ""},
	} {
		file := filepath.Join(t.TempDir(), "all.txt")
		if err := os.WriteFile(file, []byte(c.text), 0o600); err != nil {
			t.Fatal(err)
		}
		e, err := Open(t.Context(), []string{file}, Options{})
		if err != nil {
			if c.want != "" || strings.Contains(err.Error(), "\n") {
				t.Errorf("%s: %v", name, err)
			}
		} else if got := story(e); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
