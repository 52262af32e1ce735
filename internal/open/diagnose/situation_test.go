package diagnose

import (
	"fmt"
	"hash/crc32"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/repair"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
	"raftviz/kv"
)

// situation returns the evidence of a few words about the data directory of each member: a1 | b1 | c1, and so on.
//
// The first word is the log, or "unopened". A small letter is a put of that key in term 2, and a capital one a put in term 3.
// "-" is an empty entry. The entries before ">" are compacted. Those after "!" are behind a damaged record, and those after
// "?" are cut off. The whole log is committed and applied, unless further words say otherwise:
//
//	commit=2, db=2, snap=2   the commit index, the applied index of the database, and the index of the snapshot
//	keys=xy, rev=9           the database has other puts than the log, or another revision
//	bad-db, lost-wal         the database is damaged, or the WAL has no files
//	no-db, no-wal            it was not given
//	backup, v=7, cluster=2   the WAL begins with a restore; the minor version; the ID of the cluster
//	learner, removed         the role of the member in each configuration
//	no-config, not-etcd      its configuration is unknown; the files are raftexample's
func situation(text string) *evidence.Evidence {
	e, config := &evidence.Evidence{Cluster: 1}, &view.Config{}
	for i, part := range strings.Split(text, "|") {
		id := view.NodeID(0xa1 + 0x10*i)
		m, w := &evidence.Member{ID: id, Name: fmt.Sprintf("%x", uint64(id))}, words(strings.Fields(part))
		if w.has("learner") {
			config.Learners = append(config.Learners, id)
		} else if !w.has("removed") {
			config.Voters = append(config.Voters, id)
		}
		if !w.has("unopened") {
			m.Data = w.data(m, config)
		}
		e.Members = append(e.Members, m)
	}
	for _, m := range e.Members {
		if d := m.Data; d != nil && d.Etcd != nil {
			d.Names = e.Names()
			for id, name := range d.Names {
				d.Etcd.Members[id] = repair.Member{Name: name}
			}
		}
	}
	return e
}

// words describe the files of one member.
type words []string

func (w words) has(word string) bool { return slices.Contains(w, word) }

func (w words) text(name, otherwise string) string {
	for _, word := range w {
		if value, ok := strings.CutPrefix(word, name+"="); ok {
			return value
		}
	}
	return otherwise
}

func (w words) number(name string, otherwise uint64) uint64 {
	if n, err := strconv.ParseUint(w.text(name, ""), 10, 64); err == nil {
		return n
	}
	return otherwise
}

// log returns the entries that can be read, and the letters of all entries.
func (w words) log() (log *view.Log, letters string) {
	log, isRead := view.NewLog(0, 0), !w.has("lost-wal") && !w.has("no-wal")
	for _, letter := range w[0] {
		switch letter {
		case '>':
			log = view.NewLog(log.Last(), log.Term(log.Last()))
		case '!', '?':
			isRead = false
		default:
			letters += string(letter)
			if isRead {
				log = log.Append(entryOf(letter, log))
			}
		}
	}
	return log, letters
}

func entryOf(letter rune, after *view.Log) raftpb.Entry {
	e := raftpb.Entry{Term: max(2, after.Term(after.Last())), Index: after.Last() + 1}
	if unicode.IsUpper(letter) {
		e.Term = 3
	}
	if letter != '-' {
		e.Data = kv.Put{Key: string(letter)}.Encode()
	}
	return e
}

func (w words) data(m *evidence.Member, config *view.Config) *evidence.Data {
	log, letters := w.log()
	d := &evidence.Data{Dir: m.Name, Program: "raftexample", Member: m.ID, Log: log, Config: config, Unusable: strings.Contains(w[0], "!")}
	d.Hard = raftpb.HardState{Term: 3, Commit: w.number("commit", log.Last())}
	if w.has("no-config") {
		d.Config = nil
	}
	if w.has("not-etcd") {
		return d
	}
	d.Program, d.Cluster = "etcd", w.number("cluster", 1)
	d.Etcd = &repair.Files{
		Minor: int(w.number("v", 5)), Cluster: d.Cluster, Log: log, Commit: d.Hard.Commit, Members: map[view.NodeID]repair.Member{}, Keys: kv.Database{}.State(nil, nil),
		WAL: repair.Part{Path: m.Name + "/wal"}, Database: repair.Part{Path: m.Name + "/db"},
		Snapshot: w.number("snap", log.Compacted), OldestStart: log.Compacted, BeganWithBackup: w.has("backup"),
	}
	w.describeWAL(d)
	w.describeDatabase(d, letters)
	return d
}

func (w words) describeWAL(d *evidence.Data) {
	switch f := d.Etcd; {
	case w.has("no-wal"):
		f.WAL.State, f.UnreadWAL, f.Cluster = repair.NotGiven, true, 0
	case w.has("lost-wal"):
		f.WAL.State, f.UnreadWAL, f.Cluster = repair.Broken, true, 0
	case d.Unusable:
		f.WAL.State, f.UnreadWAL = repair.Broken, true
	}
}

func (w words) describeDatabase(d *evidence.Data, letters string) {
	f := d.Etcd
	switch {
	case w.has("no-db"):
		f.Database.State, d.Unusable = repair.NotGiven, d.Unusable || f.Snapshot > 0
		return
	case w.has("bad-db"):
		f.Database.State, d.Unusable = repair.Broken, true
		return
	}
	d.Applied = w.number("db", w.number("commit", uint64(len(letters))))
	puts := strings.ReplaceAll(w.text("keys", letters[:min(d.Applied, uint64(len(letters)))]), "-", "")
	revision, records := int64(w.number("rev", uint64(len(puts)+1))), map[string]kv.Record{}
	for n := len(puts); n >= 0; n-- {
		f.Sums = append(f.Sums, repair.Sum{Revision: revision - int64(len(puts)-n), Sum: uint64(crc32.ChecksumIEEE([]byte(puts[:n])))})
	}
	for _, key := range puts {
		records[string(key)] = kv.Record{}
	}
	f.Keys = kv.Database{Applied: d.Applied, Revision: revision}.State(records, nil)
	d.Keys = f.Keys
	if d.Applied < f.Snapshot {
		f.Database.State, d.Unusable = repair.Broken, true
	}
}

// gists has a few words for each sentence that leads an operator to change files, or to leave them alone.
var gists = []struct {
	sentence *regexp.Regexp
	gist     string
}{
	{regexp.MustCompile(`^change nothing yet.*: (.*)`), "give $1"},
	{regexp.MustCompile(`also open the data directories of (.*), unless`), "open $1"},
	{regexp.MustCompile(`^(?:.*its WAL is whole.*)?on (\w+), move member/snap/db out`), "rebuild $1"},
	{regexp.MustCompile(`^(?:.*its WAL is whole.*)?on (\w+), move all files`), "rebuild all of $1"},
	{regexp.MustCompile(`^(?:.*its WAL is whole.*)?on (\w+), move member/snap/db away, and put a copy of (\S+)`), "lend $2 to $1"},
	{regexp.MustCompile(`^(?:.*its WAL is whole.*)?on (\w+), move these files.* a copy of (\S+)`), "lend $2 to an older snapshot of $1"},
	{regexp.MustCompile(`^then start (.*) with the usual`), "start $1"},
	{regexp.MustCompile(`^start no member yet`), "start none"},
	{regexp.MustCompile(`^do not start (\w+)`), "do not start $1"},
	{regexp.MustCompile(`^the newest data is in (\S+);`), "newest is $1"},
	{regexp.MustCompile(`^to restore the database of (\w+).*etcdutl`), "restore $1"},
	{regexp.MustCompile(`^to restore the database of (\w+).*etcdctl`), "restore $1 with etcdctl"},
	{regexp.MustCompile(`^later writes can be behind the damage in (.*)\. raftviz`), "keep $1"},
	{regexp.MustCompile(`^raftviz knows no way .* in (\S+)\. `), "no way for $1"},
	{regexp.MustCompile(`^if the others have a quorum: remove (\w+)`), "replace $1"},
	{regexp.MustCompile(`^if the others have a quorum: remove \w+ \(ID \w+\), (\w+)`), "replace $1"},
	{regexp.MustCompile(`^if the cluster has a quorum: remove (\w+)`), "replace the running $1"},
	{regexp.MustCompile(`^raftviz knows no safe way`), "no safe way"},
	{regexp.MustCompile(`^start (\w+) once with --force`), "force $1"},
	{regexp.MustCompile(`^do not replace (\w+)`), "spare $1"},
	{regexp.MustCompile(`^(\w+) lacks the last .* Replace it`), "$1 is behind"},
	{regexp.MustCompile(`^decide which data|^choose one history`), "choose"},
	{regexp.MustCompile(`^the database of (\w+) differs`), "$1 differs"},
	{regexp.MustCompile(`^if you can keep only one .* of (\w+)$`), "best is $1"},
	{regexp.MustCompile(`^if you can keep only one .* of (\w+), and`), "best is $1/db"},
	{regexp.MustCompile(`^the database of (\w+) is intact`), "$1/db is intact"},
	{regexp.MustCompile(`^keep all data directories`), "keep all"},
	{regexp.MustCompile(`^(\S+) has newer writes.* so try a repair`), "try $1"},
	{regexp.MustCompile(`^(\S+) has newer writes.* without a quorum`), "$1 needs a quorum"},
	{regexp.MustCompile(`^(\S+) has newer writes.* To keep this data`), "revive $1"},
	{regexp.MustCompile(`^(\S+) has newer writes.* how to restore`), "restore $1"},
	{regexp.MustCompile(`^(\S+) has newer writes.* no way to start`), "no way for $1"},
	{regexp.MustCompile(`^(?:a database can lack|with --force-new-cluster).* lost writes: ([^(;]*[^(; ])`), "loses $1"},
}

// adviceOf returns the gist of a report's advice in its order, and then the copies with their lost writes, the best one first.
// "*" marks a copy from which no new cluster starts, and "**" one from which its member cannot start.
func adviceOf(r *Report) (advice, copies string) {
	var all []string
	for _, in := range r.Incidents {
		all = append(all, gistsOf(r, append([]*say.Text{in.Headline}, in.Fix...))...)
	}
	all = append(all, gistsOf(r, r.DataNotes)...)
	p := r.Evidence.Names().Printer()
	losses := say.Each(r.Copies, func(c Copy) string {
		return strings.NewReplacer("at least ", "≥", "none known", "≥0", "unknown", "?").Replace(say.New("%v%s:%v", c.Member, strings.Repeat("*", c.flaw()), c.loss.Count()).In(p))
	})
	return strings.Join(all, "; "), strings.Join(losses, " ")
}

func gistsOf(r *Report, sentences []*say.Text) (all []string) {
	p := r.Evidence.Names().Printer()
	for _, text := range sentences {
		if text == nil {
			all = append(all, "an empty sentence")
			continue
		}
		sentence := text.In(p)
		for _, g := range gists {
			if at := g.sentence.FindStringSubmatchIndex(sentence); at != nil {
				all = append(all, string(g.sentence.ExpandString(nil, g.gist, sentence, at)))
			}
		}
	}
	return all
}
