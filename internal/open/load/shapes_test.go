package load

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/walltime"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/tools/logforms"
)

// story returns the member, the time and the number of each line.
func story(e *evidence.Evidence) string {
	var all []string
	for _, l := range e.Lines {
		all = append(all, fmt.Sprintf("%s %s:%d", e.Member(l.Member).Name, walltime.String(l.Time)[5:19], l.Number))
	}
	return strings.Join(all, ", ")
}

const (
	leads   = `{"level":"info","ts":"2021-10-11T14:46:23.6Z","caller":"raft/raft.go:7","msg":"a1 became leader at term 2"}`
	follows = `2021-10-11 14:46:24.600000 I | raft: b2 became follower at term 2`
	fails   = `2021-10-11 14:46:25.600000 C | etcdmain: listen tcp: address already in use`
	bare    = `a1 became leader at term 2`
)

// TestEnvelopesSayWhoAndWhen has shapes that package logforms does not write.
func TestEnvelopesSayWhoAndWhen(t *testing.T) {
	t.Parallel()
	const both = "h1 10-11 14:46:23:1, h2 10-11 14:46:24:2"
	cell := `"` + strings.ReplaceAll(leads, `"`, `""`) + `"`
	for name, c := range map[string]struct{ text, want, problem string }{
		"grep -n":           {"h1.log:7:" + leads + "\nh2.log-8-" + follows, both, ""},
		"grep -n, one file": {"7:" + follows + "\n9:" + fails, "x 10-11 14:46:24:1, x 10-11 14:46:25:2", ""},
		"grep of journals":  {"a.log:Oct 11 14:46:23 h1 etcd[1]: " + bare + "\nb.log:Oct 11 14:46:24 h2 etcd[1]: b2 became follower at term 2", both, ""},
		"goreman":           {"14:46:23 h1 | " + leads + "\n14:46:24 h2 | " + follows, both, ""},
		"short-full":        {"Mon 2021-10-11 16:46:23 CEST h1 etcd[1]: " + leads + "\nMon 2021-10-11 16:46:24 CEST h2 etcd[1]: " + follows, both, ""},
		"carriage returns":  {"h1: " + leads + "\rh2: " + follows + "\r", both, ""},
		"no header":         {"2021-10-11T14:46:23Z,h1," + cell + "\n2021-10-11T14:46:24Z,h2," + follows, both, ""},
		"host without an ID": {"10.5.0.2: " + leads + "\n10.5.0.3: " + fails + "\n10.5.0.2: panic: x",
			"10.5.0.2 10-11 14:46:23:1, 10.5.0.2 10-11 14:46:23:3, 10.5.0.3 10-11 14:46:25:2", ""},
		"other pods":     {"h1 etcd " + leads + "\nweb app " + `{"level":"fatal","msg":"no"}`, "h1 10-11 14:46:23:1", ""},
		"other programs": {"Oct 11 14:46:23 h etcd[1]: " + bare + "\nOct 11 14:46:24 h kubelet[2]: panic: x", "x 10-11 14:46:23:1", ""},
		"local time": {"Oct 11 16:46:23 h etcd[9]: " + leads + "\nOct 11 16:46:30 h systemd[1]: etcd.service: Main process exited, code=killed, status=9/KILL",
			"x 10-11 14:46:23:1, x 10-11 14:46:30:2", ""},
		"French":           {"févr. 11 14:46:23 h etcd[1]: " + bare, "x 02-11 14:46:23:1", ""},
		"Russian":          {"мая 11 14:46:23 h etcd: " + bare, "x 05-11 14:46:23:1", ""},
		"Japanese":         {" 3月 11 14:46:23 h etcd[1]: " + bare, "x 03-11 14:46:23:1", ""},
		"ambiguous month":  {"lis 11 14:46:23 h etcd[1]: " + bare, "x 01-01 00:00:00:1", `"lis 11 14:46:23" is ambiguous`},
		"ambiguous date":   {"time,message\n01/02/2021 14:46:23," + bare, "x 01-01 00:00:00:2", `"01/02/2021 14:46:23" is ambiguous`},
		"spreadsheet":      {"Export\n\nPOD.NAME;Message\nh2;" + follows + "\nh1;" + cell, "h1 10-11 14:46:23:5, h2 10-11 14:46:24:4", ""},
		"jq":               {"\n" + strings.NewReplacer("{", "{\n", ",", ",\n").Replace(leads), "x 10-11 14:46:23:2", ""},
		"JSON, then lines": {"{\n\"health\": false\n}\n" + follows, "x 10-11 14:46:24:4", ""},
		"Elastic's fields": {`{"hits":{"hits":[{"fields":{"@timestamp":["2021-10-11T14:46:23Z"],"message":["` + bare + `"]}}]}}`, "x 10-11 14:46:23:1", ""},
		"Markdown":         {"```json\n[" + leads + "]\n```\n", "x 10-11 14:46:23:2", ""},
		"late collector": {"time,message\n2021-10-11T14:46:24.7Z,raft2021/10/11 14:46:24 INFO: b2 became leader at term 1\n2021-10-11T14:46:24.8Z," + follows,
			"x 10-11 14:46:24:2, x 10-11 14:46:24:3", ""},
		"cut document":     {"[\n" + leads + ",\n" + leads[:30], "x 10-11 14:46:23:2", "The rest of the file cannot be read"},
		"cut numbers":      {leads + "\n" + leads[:len(leads)-2] + "\n" + leads[:len(leads)-2], "x 10-11 14:46:23:1", "cut off"},
		"wrapped at words": {strings.Replace(leads, "became ", "became\n", 1) + "\n" + strings.Replace(leads, "at ", "at\n", 1), "x 10-11 14:46:23:1, x 10-11 14:46:23:3", ""},
		"channels": {"2021-10-11 14:46:23.600 UTC 0023 INFO [orderer.consensus.etcdraft] run -> " + bare + " channel=a node=1\n" +
			"2021-10-11 14:46:24.600 UTC 0024 INFO [orderer.consensus.etcdraft] run -> " + bare + " channel=b node=1",
			"x 10-11 14:46:23:1", "several channels (a, b), and only a is shown"},
	} {
		t.Run(name, func(t *testing.T) {
			e := open(t, save(t, files{"x.log": []byte(c.text)}))
			if got := problems(e); story(e) != c.want || !strings.Contains(got, c.problem) || c.problem == "" && got != "" {
				t.Errorf("got %q and the problems %q, want %q and %q", story(e), got, c.want, c.problem)
			}
		})
	}
}

func TestColumnThatDiffersInEachLineIsNoHost(t *testing.T) {
	t.Parallel()
	text := "id-x\t" + leads + "\n"
	for i := range 30 {
		text += fmt.Sprintf("id-%d\t%s\n", i, fails)
	}
	if got := summary(open(t, save(t, files{"x.log": []byte(text)}))); got != "x+L" {
		t.Errorf("the members are %q", got)
	}
}

func TestPathsNameMembersWithoutIDs(t *testing.T) {
	t.Parallel()
	for want, paths := range map[string]string{
		"h1+L h2+L":             "a/h1/log/etcd.log a/h1/log/etcd.log.1 a/h2/log/etcd.log",
		"10.0.0.1+L 10.0.0.2+L": "10.0.0.1.log 10.0.0.2.log 10.0.0.2-previous.log",
		"etcd-a+L etcd-b+L":     "kube-system_etcd-a_0c/etcd/0.log kube-system_etcd-a_1d/etcd/3.log etcd-b/etcd/etcd/logs/previous.log",
	} {
		all := files{"kube-system_dns_0c/dns/0.log": []byte("received terminated signal, shutting down\npanic: x\n")}
		for path := range strings.FieldsSeq(paths) {
			all[path] = []byte(fails)
		}
		if got := summary(open(t, save(t, all))); got != want {
			t.Errorf("the members are %q, want %q", got, want)
		}
	}
}

func TestArchiveWithDataLeavesNoTemporaryFiles(t *testing.T) {
	all := files{"case/beta.log": logsOf(t, "stalled-leader-with-data")["beta"], "case/other.log": []byte("panic: x")}
	paths := labtest.Glob(t, incidents+"stalled-leader-with-data/alpha/member/*/*")
	for _, path := range paths {
		content, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		_, name, _ := strings.Cut(path, "alpha")
		all["case/alpha"+name], all["case/old/alpha"+name] = content, content
	}
	archive := filepath.Join(save(t, files{"case": logforms.Tar(all)}), "case")
	expectNoTemporaryFiles(t)
	e := open(t, archive)
	if summary(e) != "alpha+D beta+L gamma" || len(e.Twins) != 1 || e.Twins[0].Original.File != filepath.Join(archive, "case", "alpha") {
		t.Errorf("the members are %q, and the problems %q", summary(e), problems(e))
	}
	for _, f := range e.Files {
		if !strings.HasPrefix(f.Path, archive) {
			t.Errorf("the user sees the path %s", f.Path)
		}
	}
}

func TestSinceAndUntilSelectLines(t *testing.T) {
	t.Parallel()
	dir := save(t, files{"x.log": []byte("2021-10-10 09:00:00.1 I | etcdserver: name = beta\n" + follows + "\n" + fails)})
	for _, c := range []struct{ since, until, want string }{
		{"2021-10-11", "", "beta 10-11 14:46:24:2, beta 10-11 14:46:25:3"},
		{"", "2021-10-10", "beta 10-10 09:00:00:1"},
		{"14:46:25", "", "beta 10-11 14:46:25:3"},
		{"2021-10-11T16:46:00+02:00", "14:46:25", "beta 10-11 14:46:24:2"},
		{"08:00", "", "open: the time 08:00 is ambiguous"},
		{"15:00", "14:00", "open: --since is later"},
		{"2022-01-01", "", "open: no line of etcd or raft is in the time"},
		{"", "noon", `open: --until "noon" is not a time`},
	} {
		e, err := Open(t.Context(), []string{dir}, Options{Since: c.since, Until: c.until})
		if err != nil && !strings.HasPrefix(err.Error(), c.want) {
			t.Errorf("%v: %v", c, err)
		} else if err == nil && story(e) != c.want {
			t.Errorf("%v: %s", c, story(e))
		}
	}
}

// BenchmarkOpen reads the same 23 MB of three members as few and as many files.
func BenchmarkOpen(b *testing.B) {
	const lines = 180_000
	for _, n := range []int{3, 300, 3000} {
		b.Run(fmt.Sprint(n, "-files"), func(b *testing.B) {
			all := files{}
			for i := range lines {
				name := fmt.Sprintf("m%d.log.%d", i%3, i/(3*lines/n))
				all[name] = fmt.Appendf(all[name], `{"level":"info","ts":"%sZ","caller":"etcdserver/raft.go:77","msg":"%d became follower at term %d"}`+"\n",
					walltime.String(17e17+int64(i/21)*1e9), i%3+1, i/3)
			}
			benchmarkOpen(b, all)
		})
	}
}

func BenchmarkOpenExport(b *testing.B) {
	for _, form := range logforms.All {
		if form.Name != "kibana-csv" && form.Name != "elastic-json" && form.Name != "journal-json" {
			continue
		}
		for _, n := range []int{10_000, 100_000} {
			b.Run(fmt.Sprint(form.Name, "/", n), func(b *testing.B) {
				benchmarkOpen(b, form.Write(files{"a": []byte(strings.Repeat(leads+"\n", n))}))
			})
		}
	}
}

func benchmarkOpen(b *testing.B, all files) {
	dir, size := save(b, all), 0
	for _, content := range all {
		size += len(content)
	}
	b.SetBytes(int64(size))
	for b.Loop() {
		if e, err := Open(b.Context(), []string{dir}, Options{}); err != nil || Close(e) != nil {
			b.Fatal(err)
		}
	}
}

func TestMembersWithoutHostsDoNotGetEachOthersLines(t *testing.T) {
	t.Parallel()
	const named = `{"level":"info","ts":"2021-10-11T14:46:23Z","msg":"closing etcd server","name":"alpha","local-member-id":"a1"}`
	e := open(t, save(t, files{"all.log": []byte(strings.Join([]string{named, follows, leads, fails}, "\n"))}))
	if len(e.Lines) != 3 || !strings.Contains(problems(e), "lines of several members") {
		t.Errorf("the lines are %q, and the problems %q", story(e), problems(e))
	}
}

func TestAFirstLineThatOnlyLooksLikeJSONIsALine(t *testing.T) {
	t.Parallel()
	for _, banner := range []string{
		"[[ launcher ]] pid 4402", "[{word}] starts", `["etcd" --name a`, `["etcd", "--name"] starts`, `["etcd",`, `["open`, `[{"a":1} and more`,
		"{\n  starting\n}", `{ "results": [{ none`, "[[1]]\n[[ launcher ]]", "[[",
	} {
		e := open(t, save(t, files{"x.log": []byte(banner + "\n" + leads + "\n" + leads + "\n")}))
		if last := strings.Count(banner, "\n") + 3; !strings.HasSuffix(story(e), fmt.Sprint("x 10-11 14:46:23:", last)) || problems(e) != "" {
			t.Errorf("after %q, the lines are %q, with the problems %q", banner, story(e), problems(e))
		}
	}
}

func TestAHostNamesAMemberIfItsFileDoesNot(t *testing.T) {
	t.Parallel()
	for want, c := range map[string]struct{ file, host string }{
		"west-2": {"etcd.log", "west-2"}, "db1": {"journal.txt", "db1"}, "alpha": {"alpha.log", "west-2"}, "etcd": {"etcd.log", "localhost"},
	} {
		e := open(t, save(t, files{c.file: []byte("Oct 11 14:46:23 " + c.host + " bash[1]: " + leads)}))
		if got := e.Members[0].Name; got != want {
			t.Errorf("%v names the member %q", c, got)
		}
	}
}
