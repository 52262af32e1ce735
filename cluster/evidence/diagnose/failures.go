package diagnose

import (
	"cmp"
	"slices"
	"strings"

	"raftviz/cluster/evidence"
	"raftviz/cluster/evidence/internal/facts"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// failure is a known reason for which a process of etcd ends with an error.
type failure struct {
	cause Cause
	// parts are parts of error messages. The last line of the process has one of them.
	parts []string
	// clause is the end of the headline.
	clause      *say.Text
	explanation *say.Text
	lookAt, fix []*say.Text
	// probable is set if the error has other causes too. replace is set if the member needs new data.
	probable, replace bool
}

// failures are the known failures. An error names the operation that failed, and then the reason. So reasons come first
// here, and count if several parts match. The parts come from etcd 3.2 to 3.7, bbolt and k3s.
var failures = []failure{
	{
		cause:       WrongSettings,
		parts:       []string{"permission denied", "operation not permitted", "Access is denied"},
		clause:      say.New("it has no permission to use a file or a port"),
		explanation: say.New("the file in the error belongs to another user, or SELinux forbids the access. This does not damage the data"),
		fix:         texts(say.New("give the files to the user that runs etcd, for example with `chown -R`. The data directory should have the mode 0700")),
	}, {
		cause:       WrongSettings,
		parts:       []string{"read-only file system"},
		clause:      say.New("its file system is read-only"),
		explanation: say.New("the volume is mounted read-only, or the kernel has made it so after an error of the disk"),
		lookAt:      texts(say.New("the options of the mount, and `dmesg`")),
	}, {
		cause:       Exited,
		parts:       []string{"input/output error"},
		clause:      say.New("its disk reported an error"),
		explanation: say.New("the disk, the volume or the connection to it failed. The files can be intact"),
		lookAt:      texts(say.New("the options of the mount, and `dmesg`")),
	}, {
		cause:       Exited,
		parts:       []string{"out of memory", "cannot allocate memory", "too many open files"},
		clause:      say.New("it has too little memory, or too few file descriptors"),
		explanation: say.New("the host or the limits of the process are too small"),
		lookAt:      texts(say.New("the limits of the service or the container")),
	}, {
		cause:       WrongSettings,
		parts:       []string{"file already locked", "cannot lock data directory"},
		clause:      say.New("another process holds the lock on its files"),
		explanation: say.New("another etcd uses the same data directory, or a network file system has kept an old lock. This does not damage the data"),
		lookAt:      texts(say.New("which process has the files open: `lsof +D DIR`")),
	}, {
		cause:       WrongSettings,
		probable:    true,
		parts:       []string{"flocked by another", "holds the file lock"},
		clause:      say.New("another process holds the lock on its files"),
		explanation: say.New("etcd has waited 10 s for its database. Another process has it open, or the file is very large"),
		lookAt:      texts(say.New("which process has the files open: `lsof +D DIR`")),
	}, {
		cause:       WrongSettings,
		parts:       []string{"address already in use", "Only one usage of each socket"},
		clause:      say.New("another process uses its port"),
		explanation: say.New("often, an older process of etcd still runs"),
		lookAt:      texts(say.New("other processes of etcd on this host. `ss -ltnp` shows which process listens at an address")),
	}, {
		cause:       WrongSettings,
		parts:       []string{"cannot assign requested address", "expected IP in URL"},
		clause:      say.New("this host does not have the address at which it should listen"),
		explanation: say.New("--listen-peer-urls and --listen-client-urls need IP addresses of this host. An address can change after a reboot"),
		lookAt:      texts(say.New("the addresses that `ip address` shows")),
	}, {
		cause:       WrongSettings,
		parts:       []string{"member of the etcd cluster"},
		clause:      say.New("its address or its name is not the one that the cluster has stored"),
		explanation: say.New("in the error of k3s, `Found` has the stored members, and `expect` has the name and the address of this node now"),
		fix:         texts(say.New("give the node its old address again, or change the stored one with `etcdctl member update`")),
	}, {
		cause:       WrongSettings,
		parts:       []string{"flag provided but not defined"},
		clause:      say.New("this version of etcd does not have one of its flags"),
		explanation: say.New("new versions remove flags, above all those that begin with --experimental-"),
		fix:         texts(say.New("remove or rename the flag in the error. `etcd --help` lists the flags")),
	}, {
		cause:       WrongSettings,
		parts:       []string{"failed to verify flags", "error verifying flags", "for flag -", "invalid boolean value", "flag needs an argument", "conflicting environment variable", "is shadowed by"},
		clause:      say.New("one of its flags is not valid"),
		explanation: say.New("the last line of its log names the file or the error"),
		lookAt:      texts(say.New("the flags, the variables ETCD_… and the configuration file")),
	}, {
		cause:       WrongSettings,
		parts:       []string{"remove reset-flag", "membership has been reset", "previously reset"},
		clause:      say.New("it was started with --cluster-reset again"),
		explanation: say.New("k3s ends after a reset"),
		fix:         texts(say.New("start it without --cluster-reset")),
	}, {
		cause:       NoSpace,
		parts:       []string{"no space left on device", "disk quota exceeded"},
		clause:      say.New("its disk is full"),
		explanation: say.New("etcd ends when it cannot write to its disk"),
		lookAt:      []*say.Text{say.New("the metric etcd_mvcc_db_total_size_in_bytes, and other files on the same disk")},
		fix:         []*say.Text{say.New("free some space on the disk that has --data-dir, but do not delete files of etcd. Then start the member again")},
	}, {
		cause:       DataLost,
		parts:       []string{"has already been bootstrapped"},
		clause:      say.New("its data directory is empty, but the cluster knows it already"),
		explanation: say.New("the member has run before, and has lost its files since then: the directory was deleted, or a container has no volume"),
		lookAt:      texts(say.New("whether --data-dir is right and its volume is mounted. A member that was just added needs --initial-cluster-state=existing")),
		replace:     true,
	}, {
		cause:       DataLost,
		parts:       []string{"state.commit"},
		clause:      say.New("its log has lost entries that it had saved"),
		explanation: say.New("the write-ahead log ends before an index that the member knew to be committed. This happens after a power loss, or if files were deleted or copied one by one"),
		replace:     true,
	}, {
		cause:       InconsistentData,
		parts:       []string{"found data inconsistency with peers"},
		clause:      say.New("its data differs from the data of the others"),
		explanation: say.New("when a member starts, etcd compares its data with the others, and ends if they differ"),
		lookAt:      texts(compareHashes),
	}, {
		cause: DamagedFiles,
		parts: []string{
			"crc mismatch", "freepages", "invalid freelist", "page type", "Page expected to be", "invalid database", "file size too small", "checksum error",
			"snapshot file doesn't exist", "wal: max entry size", "wal: file not found", "wal: snapshot not found", "wal: slice bounds",
		},
		clause:      say.New("its files are damaged"),
		explanation: say.New("this happens if a host loses power, if a disk fails or is full, or if files are copied while the member runs"),
		replace:     true,
	}, {
		cause:       Certificates,
		parts:       []string{"x509", "tls: ", "could not get certs", "failed to set up TLS", "failed to find any PEM data", ".crt: ", ".pem: ", ".key: "},
		clause:      say.New("it cannot use its certificates"),
		explanation: say.New("the last line of its log names the file or the error"),
		lookAt:      []*say.Text{say.New("the files of --cert-file, --key-file, --trusted-ca-file and the same flags with --peer-. The user that runs etcd must be able to read them")},
	}, {
		cause:       WrongSettings,
		parts:       []string{"member count is unequal", "error validating peerURLs", "couldn't find local name", "missing from --initial", "incompatible with current running cluster", "initial cluster unset", "has duplicate url", "--initial-cluster"},
		clause:      say.New("its flags do not match the members of the cluster"),
		explanation: say.New("--initial-cluster must have exactly the members that `etcdctl member list` shows, and their peer URLs. This member must be one of them"),
		lookAt: []*say.Text{
			say.New("the names and peer URLs in `etcdctl member list`"),
			say.New("the data directory. If this member has run before, the directory should not be empty. etcd ignores these flags then"),
		},
		fix: []*say.Text{say.New("add members one at a time, and start each of them before you add the next")},
	}, {
		cause:       WrongSettings,
		parts:       []string{"cannot be downgraded", "invalid downgrade", "storage schema: version"},
		clause:      say.New("its version is older than that of the cluster"),
		explanation: say.New("etcd does not run with an older minor version than that of the cluster"),
		fix:         []*say.Text{say.New("start this member with the version of the others. Since etcd 3.6, `etcdctl downgrade enable` prepares a downgrade")},
	}, {
		cause:       Unreachable,
		parts:       []string{"cannot fetch cluster info", "could not retrieve cluster information", "failed to resolve", "no such host", "to finish joining etcd cluster"},
		clause:      say.New("it cannot join the other members"),
		explanation: say.New("a new member needs an answer of the others. They do not run, have no quorum, or their addresses are wrong"),
		lookAt:      texts(say.New("the names and peer URLs in `etcdctl member list`")),
	}, {
		cause:       WrongSettings,
		probable:    true,
		parts:       []string{"removed all voters"},
		clause:      say.New("it would be a cluster without a voter"),
		explanation: say.New("--force-new-cluster does not work on a learner"),
	}, {
		cause:       DamagedFiles,
		probable:    true,
		replace:     true,
		parts:       []string{"cannot be repaired", "wal: ", "walpb: ", "snap: ", "unexpected fault address", "fatal error: fault", "failed to recover v3 backend", "recovering backend from snapshot", "database file", "failed to restore mvcc", "proto: ", "already freed"},
		clause:      say.New("its files are damaged"),
		explanation: say.New("this happens if a host loses power, if a disk fails or is full, or if files are copied while the member runs"),
	},
}

// failureOf returns the known failure that an error names, nil if there is none.
func failureOf(reason string) *failure {
	for i := range failures {
		if slices.ContainsFunc(failures[i].parts, func(part string) bool { return strings.Contains(reason, part) }) {
			return &failures[i]
		}
	}
	return nil
}

// failedProcesses finds the processes that ended with an error. The error is certain evidence if it is the fatal line.
// Another error just before the exit is probable evidence, unless it is the last line.
func failedProcesses(h *history) (all []Incident) {
	for _, p := range h.Lives {
		line := h.failureLine(p)
		if line == facts.None {
			continue
		}
		id, at := p.Member, h.clock(h.Time(line))
		in := Incident{Cause: Exited, Member: id, Begin: h.Time(line), LookAt: texts(say.New("the lines before this one, and etcd's issues with the same text"))}
		in.Headline = say.New("%v ended at %v with an error that raftviz does not know: %s", id, at, h.reason(line))
		in.Because = []Reason{h.quote(line)}
		switch f, l := failureOf(h.Text(line).Reason), &h.Lines[line]; {
		case l.Kind == evidence.CommitLost:
			in.Cause = DataLost
			in.Headline = say.New("%v panicked at %v: it has lost data that it had acknowledged, or was restored from an old copy", id, at)
			in.Explanation = say.New("%v had acknowledged entries up to index %d or more, but now its log ends at index %d. A member must never lose entries that it has acknowledged", id, l.Index, l.Count)
			in.Because[0].Text = say.New("the leader says that index %d is committed, but the last index of %v is %d", l.Index, id, l.Count)
			in.LookAt = nil
			if h.untilRunning(&in, p); h.replace(&in, id) {
				in.Fix = append(in.Fix, say.New("do not restart the other members before that. The panic would stop, but the data would still be lost"))
			}
		case f != nil:
			in.Probable = f.probable || line != p.Fatal && (p.End == facts.None || h.Lines[p.End].Number-l.Number > 1)
			in.Cause, in.Explanation, in.LookAt, in.Fix = f.cause, f.explanation, f.lookAt, f.fix
			in.Headline = say.New("%v ended at %v: %s", id, at, in.hedged(f.clause))
			if p.End == facts.None {
				in.Headline = say.New("%v did not finish its start at %v: %s", id, at, in.hedged(f.clause))
			}
			if h.untilRunning(&in, p); f.replace {
				h.replace(&in, id)
			}
		default:
			if h.untilRunning(&in, p); l.Kind == evidence.Panicked && (p.Ran || !p.Begun) {
				in.Cause = Panicked
			}
		}
		all = append(all, in)
	}
	return all
}

// failureLine returns the line that says why a process failed, or None if it did not fail.
func (h *history) failureLine(p *facts.Life) int {
	switch {
	case p.Removed != facts.None, h.Is(p.Stop, evidence.Signal) && p.Fatal != facts.None && strings.Contains(h.Text(p.Fatal).Reason, "stop"):
		return facts.None // a listener can fail while the server stops
	case p.Fatal != facts.None:
		return p.Fatal
	}
	exit := facts.None
	if h.Is(p.End, evidence.Exited) && p.Stop == facts.None && !h.bySignal(p.End) {
		exit = p.End
	}
	for _, i := range slices.Backward(p.Lines) {
		known := h.Is(i, evidence.Blocked, evidence.UnknownError) && failureOf(h.Text(i).Reason) != nil
		switch {
		case known && h.Is(i, evidence.Blocked) && (!strings.Contains(h.Text(i).Reason, "lock") || !p.Ran && h.First(p.Lines, evidence.Created) == facts.None):
			return i
		case known && (exit != facts.None && h.Time(exit)-h.Time(i) <= 2*facts.Second || i == p.Last() && p.Begun && !p.Ran):
			return i
		}
	}
	return exit
}

// bySignal reports whether the status in a line of systemd is a signal from outside, or no error.
func (h *history) bySignal(exit int) bool {
	code, _, _ := strings.Cut(h.Text(exit).Reason, "/")
	return slices.Contains([]string{"0", "9", "15", "137", "143"}, code)
}

// untilRunning lets the incident of a process last until the member works again.
func (h *history) untilRunning(in *Incident, p *facts.Life) {
	in.weight, in.status, in.span = lasting, ongoing, facts.Span{From: in.Begin - facts.Second, To: facts.Forever}
	if next := cmp.Or(p.Next, p.Successor); next != nil {
		in.span.To = next.From
	}
	switch good := h.nextGood[p]; {
	case good != nil && !good.Ran:
		in.status = unsettled
	case good != nil:
		in.weight, in.status, in.End = harmful, over, good.From
	case h.removal(p.History, p.Member) != facts.None:
		in.weight, in.status, in.End = harmful, over, h.Time(h.removal(p.History, p.Member))
	case h.heardLater(h.LifeAt(p.Member, facts.Forever)):
		in.status = unsettled
	}
}

// replace adds the advice to replace a member whose data is bad, and reports whether it did. It is the only advice that
// gives up the data of a named member, so it needs a certain incident that is not over.
func (h *history) replace(in *Incident, id view.NodeID) bool {
	if in.status == over {
		return false
	}
	in.Fix = append(slices.Clip(in.Fix), say.New("first keep a copy of the data directory of %v", id))
	if in.Probable || in.Begin != 0 && in.status != ongoing || h.twoHistoriesRun {
		in.Fix = append(in.Fix, say.New("examine the copy with `raftviz open DIR` before you change anything"))
		return false
	}
	who := say.New("%v (ID %s)", id, hexID(id))
	if hexID(id) == "" {
		who = say.New("%v (the log lacks its ID: see `etcdctl member list`)", id)
	}
	in.destructive = say.New("if the others have a quorum: remove %s with `etcdctl member remove`, add it again with `etcdctl member add`, and start it with an empty data directory and --initial-cluster-state=existing", who)
	in.Fix = append(in.Fix, in.destructive, say.New("if they have no quorum, or if there is no other member: try a repair on copies with `raftviz open --lab DIR...`. The last resort is a backup, restored into a new directory"))
	return true
}
