package diagnose

import (
	"slices"
	"strings"

	"raftviz/cluster/say"
	"raftviz/internal/open/facts"
)

// failure is a known reason for which a process of etcd ends with an error.
type failure struct {
	cause Cause
	// parts are parts of error messages. The last line of the process has one of them.
	parts []string
	// clause is the end of the headline.
	clause      *say.Text
	explanation *say.Text
	// ownLookAt is added to lookAt for another program than etcd.
	lookAt, ownLookAt, fix []*say.Text
	// probable is set if the error has other causes too. replace is set if the member needs new data.
	probable, replace bool
	// ofEmptyDir is set if a member with its files does not get the error.
	ofEmptyDir bool
	// general is set if the explanation and the advice also hold for other programs than etcd.
	general bool
	// ofOwnProgram is set for a mistake in a program's use of raft. If etcd has the same error, its cause is another one.
	ofOwnProgram bool
}

// failures are the known failures. An error names the operation that failed, and then the reason. So reasons come first
// here, and count if several parts match. The parts come from etcd 3.2 to 3.7, bbolt and k3s.
var failures = []failure{
	{
		cause:       WrongSettings,
		parts:       []string{"permission denied", "operation not permitted", "Access is denied", "without desired file permission"},
		general:     true,
		clause:      say.New("it has no permission to use a file or a port"),
		explanation: say.New("the file in the error belongs to another user or has the wrong mode, or SELinux forbids the access. This does not damage the data"),
		fix:         texts(say.New("give the files to the user that runs the member, for example with `chown -R`. The data directory should have the mode 0700")),
	}, {
		cause:       WrongSettings,
		parts:       []string{"read-only file system"},
		general:     true,
		clause:      say.New("its file system is read-only"),
		explanation: say.New("the volume is mounted read-only, or the kernel has made it so after an error of the disk"),
		lookAt:      texts(say.New("the options of the mount, and `dmesg`")),
	}, {
		cause:       Exited,
		parts:       []string{"input/output error"},
		general:     true,
		clause:      say.New("its disk reported an error"),
		explanation: say.New("the disk, the volume or the connection to it failed. The files can be intact"),
		lookAt:      texts(say.New("the options of the mount, and `dmesg`")),
	}, {
		cause:       Exited,
		parts:       []string{"out of memory", "cannot allocate memory", "too many open files"},
		general:     true,
		clause:      say.New("it has too little memory, or too few file descriptors"),
		explanation: say.New("the host or the limits of the process are too small"),
		lookAt:      texts(say.New("the limits of the service or the container")),
	}, {
		cause:       WrongSettings,
		parts:       facts.FilesInUse,
		general:     true,
		clause:      say.New("another process holds the lock on its files"),
		explanation: say.New("another process uses the same data directory, or a network file system has kept an old lock. This does not damage the data"),
		lookAt:      texts(say.New("which process has the files open: `lsof +D DIR`")),
	}, {
		cause:       WrongSettings,
		probable:    true,
		parts:       []string{"flocked by another", "holds the file lock"},
		clause:      say.New("another process holds the lock on its files"),
		explanation: say.New("etcd has waited for its database. Another process has it open, or the file is very large"),
		lookAt:      texts(say.New("which process has the files open: `lsof +D DIR`")),
	}, {
		cause:       WrongSettings,
		parts:       facts.PortInUse,
		general:     true,
		clause:      say.New("another process uses its port"),
		explanation: say.New("often, an older process of the member still runs"),
		lookAt:      texts(say.New("the other processes on this host. `ss -ltnp` shows which process listens at an address")),
	}, {
		cause:       WrongSettings,
		parts:       []string{"failed NewURLs"},
		general:     true,
		clause:      say.New("a peer URL is not valid"),
		explanation: say.New("a URL needs the form http://HOST:PORT. If it was given for a new member, it is in a committed entry. Then each member ends when it applies this entry, also after a restart, until the program skips such URLs"),
	}, {
		cause:       WrongSettings,
		parts:       []string{"expected IP in URL"},
		clause:      say.New("one of its flags is not valid"),
		explanation: say.New("--listen-peer-urls and --listen-client-urls need IP addresses, not host names"),
	}, {
		cause:       WrongSettings,
		parts:       []string{"cannot assign requested address"},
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
		clause:      say.New("its version does not have one of its flags"),
		explanation: say.New("new versions remove flags, above all those that begin with --experimental-"),
		fix:         texts(say.New("remove or rename the flag in the error. `etcd --help` lists the flags")),
	}, {
		cause:       WrongSettings,
		parts:       []string{"failed to verify flags", "error verifying flags", "for flag -", "error parsing ", "invalid boolean value", "flag needs an argument", "conflicting environment variable", "is shadowed by"},
		clause:      say.New("one of its flags is not valid"),
		explanation: say.New("the last line of its log names the file or the error"),
		lookAt:      texts(say.New("the flags, the variables ETCD_… and the configuration file")),
	}, {
		cause:       WrongSettings,
		parts:       []string{"membership was previously reset"},
		clause:      say.New("it was started with --cluster-reset again"),
		explanation: say.New("k3s ends after a reset"),
		fix:         texts(say.New("start it without --cluster-reset")),
	}, {
		cause:       NoSpace,
		parts:       []string{"no space left on device", "disk quota exceeded", "not enough space on the disk"},
		general:     true,
		clause:      say.New("its disk is full"),
		explanation: say.New("a member ends when it cannot write to its disk"),
		lookAt:      []*say.Text{say.New("the size of its data directory, and other files on the same disk")},
		fix:         []*say.Text{say.New("free some space on the disk that has its data directory, but do not delete files in that directory. Then start the member again")},
	}, {
		cause:       DataLost,
		parts:       []string{"has already been bootstrapped"},
		ofEmptyDir:  true,
		clause:      noWALClause,
		explanation: say.New("the member has run before, and does not find its files now: the directory was deleted, a container has no volume, or --data-dir is wrong"),
		lookAt:      texts(say.New("whether --data-dir is right and its volume is mounted. A member that was just added needs --initial-cluster-state=existing")),
		replace:     true,
	}, {
		cause:       Panicked,
		parts:       []string{unknownRemoval},
		general:     true,
		clause:      say.New("it applied the removal of a member that it does not know"),
		explanation: say.New("rafthttp panics if it must remove a peer that was never added, or was removed before. The entry is committed, so a start can apply it again"),
	}, {
		cause:       Exited,
		parts:       []string{"snap: no such file", "wal: no such file", ".tmp: no such file", "/db: no such file", "/member: no such file"},
		general:     true,
		clause:      say.New("its data directory, or a file in it, is gone"),
		explanation: say.New("it was moved, deleted or unmounted while the member ran. The files can be intact in another place"),
		lookAt:      texts(say.New("the path in the error, its mount, and jobs that move or delete files there")),
	}, {
		cause:        Panicked,
		probable:     true,
		parts:        []string{"requested index is unavailable due to compaction"},
		ofOwnProgram: true,
		clause:       say.New("it compacted its log twice at the same index"),
		explanation:  say.New("raftexample up to 3.5 compacts at index 1 until it has applied more than snapshotCatchUpEntriesN entries. If snapCount is lower, the second snapshot does so again, and the program panics on ErrCompacted"),
		fix:          texts(say.New("ignore raft.ErrCompacted from Compact, or make snapCount at least snapshotCatchUpEntriesN")),
	}, {
		cause:        Panicked,
		parts:        []string{"no peers given; use RestartNode instead"},
		ofOwnProgram: true,
		clause:       say.New("it called raft.StartNode without peers"),
		explanation:  say.New("a node that joins must call raft.RestartNode with an empty Storage"),
	}, {
		cause:        Panicked,
		parts:        []string{"is out of range [prevApplied("},
		ofOwnProgram: true,
		probable:     true,
		clause:       say.New("its Config.Applied does not fit its log"),
		explanation:  say.New("it must be between the index of the snapshot and the commit index on disk, which a crash can lower. `help Config.Applied` names the remedies"),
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
			"failed to read WAL (unexpected EOF",
		},
		general:     true,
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
		parts:       []string{"to match --initial-cluster="},
		clause:      say.New("its peer URL and its entry in --initial-cluster do not resolve to the same address"),
		explanation: say.New("the URLs differ, or DNS gives no answer or changing answers for their host"),
		lookAt:      texts(say.New("--initial-advertise-peer-urls, and `getent hosts NAME` on this host")),
	}, {
		cause:       WrongSettings,
		parts:       []string{"member count is unequal", "error validating peerURLs", "couldn't find local name", "missing from --initial", "initial cluster unset", "has duplicate url", "--initial-cluster"},
		ofEmptyDir:  true,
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
		cause:       WrongSettings,
		parts:       []string{"illegal v2store content", "disallowed custom content in v2store", "disallowed v2 WAL"},
		clause:      say.New("it refuses data of the v2 API"),
		explanation: say.New("etcd 3.6 ends if a snapshot has keys, users or roles of the v2 API, or if an entry after it is a request of that API. Both can also come from the leader. This does not damage the files"),
		fix:         texts(say.New("run etcd 3.5 again, without --v2-deprecation. Move the v2 data that you need to the v3 API, and delete it in the v2 API. Restart each member without --enable-v2 and with --snapshot-count=1, until it has taken a new snapshot. Then remove that flag, and upgrade")),
	}, {
		cause:       WrongSettings,
		probable:    true,
		parts:       []string{incompatible},
		clause:      say.New("its version does not fit that of the cluster"),
		explanation: say.New("a member can join only a cluster of its own minor version, or of the one before it. The error is the same if no member told it the version"),
		lookAt:      texts(say.New("`etcd --version` on this host, and the path /version of the other members")),
	}, {
		cause:       Unreachable,
		parts:       []string{"cannot fetch cluster info", "get cluster response", "could not retrieve cluster information", "failed to resolve", "no such host", "to finish joining etcd cluster"},
		ofEmptyDir:  true,
		clause:      say.New("it cannot join the other members"),
		explanation: say.New("a new member needs an answer of the others. They do not run, have no quorum, or their addresses are wrong"),
		lookAt:      texts(say.New("the names and peer URLs in `etcdctl member list`")),
	}, {
		cause:       WrongSettings,
		parts:       []string{"encrypted with different token"},
		clause:      say.New("its token is not the one of the cluster"),
		explanation: say.New("k3s reads its data in etcd only with the token with which the cluster was made"),
	}, {
		cause:       WrongSettings,
		probable:    true,
		parts:       []string{"error listing data dir"},
		clause:      say.New("it has no permission to use a file or a port"),
		explanation: say.New("the file in the error belongs to another user or has the wrong mode, or SELinux forbids the access. This does not damage the data"),
	}, {
		cause:       WrongSettings,
		probable:    true,
		parts:       []string{"removed all voters"},
		clause:      say.New("it would be a cluster without a voter"),
		explanation: say.New("a change has removed the last voter. --force-new-cluster does that on the files of a member that is no voter, or was removed"),
	}, {
		cause:       DamagedFiles,
		probable:    true,
		replace:     true,
		parts:       []string{"cannot be repaired", "wal: ", "walpb: ", "snap: ", "unexpected fault address", "fatal error: fault", "failed to recover v3 backend", "recovering backend from snapshot", "database file", "failed to restore mvcc", "proto: ", "already freed", "above high water mark"},
		general:     true,
		clause:      say.New("its files are damaged"),
		explanation: say.New("this happens if a host loses power, if a disk fails or is full, or if files are copied while the member runs"),
	},
}

// incompatible is the error of a new member that does not accept the version of the cluster.
const incompatible = "incompatible with current running cluster"

// wrongVersion returns the failure of a member that has logged that the version of the cluster is too "high" or too "low".
func wrongVersion(too string) *failure {
	f := &failure{
		cause: WrongSettings, clause: say.New("its version is newer than the cluster allows"),
		explanation: say.New("a member can join only a cluster of its own minor version, or of the one before it"),
		fix:         texts(say.New("start this member with the version of the others")),
	}
	if too == "high" {
		f.clause = say.New("its version is older than that of the cluster")
	}
	return f
}

// failureOf returns the known failure that an error names, nil if there is none.
func failureOf(reason string) *failure {
	if f := wrongCommit(reason); f != nil {
		return f
	}
	for i := range failures {
		if slices.ContainsFunc(failures[i].parts, func(part string) bool { return hasPart(reason, part) }) {
			return &failures[i]
		}
	}
	return nil
}

// folderNames removes the colon after the folders whose names also begin the errors of etcd's packages wal and snap.
var folderNames = strings.NewReplacer("/wal: ", "/wal ", "/snap: ", "/snap ", `\wal: `, `\wal `, `\snap: `, `\snap `)

// hasPart reports whether an error has a part. The end of a path does not count as the name of a package.
func hasPart(reason, part string) bool {
	if isPackage := part == "wal: " || part == "snap: "; isPackage {
		reason = folderNames.Replace(reason)
	}
	return strings.Contains(reason, part)
}
