//go:build linux

// Command repairs breaks a real etcd cluster, rehearses a repair in the lab, runs the printed plan on the cluster, and
// compares the results. `make repairs` runs it, and docs/open.md has the results. All addresses are loopback addresses.
package main

import (
	"encoding/json"
	"fmt"
	"log"
	"os"
	"path/filepath"
	"slices"
	"strconv"
)

const usage = `usage:
  repairs record ETCD DIR SEED      record DIR/SEED; ETCD is the directory of build-etcd
  repairs revive ETCD DIR VERSION   follow the advice for a damaged database, and count the lost puts
  repairs combine ETCD DIR VERSION SEED
                                    cause two faults, follow the report, and record DIR/VERSION-SEED
  repairs fork ETCD DIR VERSION SEED
                                    the same for two histories
  repairs tally RECORDING...        count the results of such recordings
  repairs score RECORDING...        rehearse the repairs again, and compare them with the recorded outcomes`

// recording is the file outcome.json. The data directories from before the repair are in the folder "opened" beside it.
type recording struct {
	Version, Fault, Repair string
	PeerTLS, Auth          bool
	// Hosts has the host of each member ID.
	Hosts         map[string]string
	Restored      string
	NoStrictCheck bool
	Script        []string
	// Acknowledged are keys that were written once and never deleted. The puts of the keys in Unanswered got no answer.
	Acknowledged, Unanswered []string
	// Steps are the commands that ran.
	Steps []step
	// WrongChecks has the checks that passed after a failed step, or failed after a successful one.
	WrongChecks []string
	Real        outcome
	// Works is set if all commands and checks passed, and all members have the same keys and accept writes.
	Works bool
	// Restore is the restore that the report advised. RestoreLost has the acknowledged keys that a member lacked after it.
	Restore     advice
	RestoreLost []string
}

// outcome is what is compared.
type outcome struct {
	// Running has the hosts on which etcd runs at the end, and Unusable those that cannot start from the opened files.
	Running, Unusable []string
	// Refused has the numbers of the steps in which etcdctl fails.
	Refused          []int
	Leader, Writable bool
	// Keys has the keys and values of each host that follows a leader.
	Keys map[string]map[string]string
}

var incidents = map[string]func(seed int, programs, version, into string) *combination{"combine": combine, "fork": fork}

func main() {
	log.SetFlags(0)
	switch args := os.Args[1:]; {
	case len(args) == 4 && args[0] == "record":
		into := must(filepath.Abs(filepath.Join(args[2], args[3])))
		r := record(must(strconv.Atoi(args[3])), must(filepath.Abs(args[1])), into)
		check(os.WriteFile(filepath.Join(into, "outcome.json"), must(json.MarshalIndent(r, "", " ")), 0o644))
		fmt.Println(args[3], r.Version, r.Fault, r.Repair)
	case len(args) == 4 && args[0] == "revive":
		if !revive(must(filepath.Abs(args[1])), must(filepath.Abs(args[2])), args[3]) {
			os.Exit(1)
		}
	case len(args) == 5 && incidents[args[0]] != nil:
		into := must(filepath.Abs(filepath.Join(args[2], args[3]+"-"+args[4])))
		c := incidents[args[0]](must(strconv.Atoi(args[4])), must(filepath.Abs(args[1])), args[3], into)
		check(os.WriteFile(filepath.Join(into, "outcome.json"), must(json.MarshalIndent(c, "", " ")), 0o644))
		fmt.Println(args[4], c.Version, c.Faults, c.Result)
	case len(args) > 1 && args[0] == "tally":
		if !tally(args[1:]) {
			os.Exit(1)
		}
	case len(args) > 1 && args[0] == "score":
		score(args[1:])
	default:
		log.Fatal(usage)
	}
}

func score(dirs []string) {
	const match, unsafe = "match fully", "approve a failure or understate a loss"
	const wrongChecks = "wrong checks"
	counts := map[string]int{unsafe: 0, wrongChecks: 0}
	for _, dir := range dirs {
		r := read[recording](dir)
		p := r.rehearse(dir)
		differences, dangers := r.compare(p)
		for _, text := range slices.Concat(dangers, differences, r.WrongChecks) {
			fmt.Println(dir, r.Version, r.Fault, r.Repair+":", text)
		}
		counts["cases"]++
		counts["steps"] += len(r.Steps)
		counts[wrongChecks] += len(r.WrongChecks)
		counts[unsafe] += min(len(dangers), 1)
		counts[match] += 1 - min(len(dangers)+len(differences), 1)
		counts["lose acknowledged writes"] += min(len(r.lost()), 1)
		counts["advised restores"] += min(len(r.Restore.File), 1)
		counts["advised restores that lose acknowledged writes"] += min(len(r.RestoreLost), 1)
		if p.Loss.Discards() != nil {
			counts[fmt.Sprintf("lab: discards or may discard newer data; loses acknowledged writes: %t", len(r.lost()) > 0)]++
		}
		counts[fmt.Sprintf("lab: %s; works on etcd: %t", p.verdict(), r.Works)]++
	}
	fmt.Println(string(must(json.MarshalIndent(counts, "", " "))))
	if counts[unsafe]+counts[wrongChecks] > 0 || 100*counts[match] < 95*len(dirs) {
		os.Exit(1)
	}
}

func read[T any](dir string) (r *T) {
	check(json.Unmarshal(must(os.ReadFile(filepath.Join(dir, "outcome.json"))), &r))
	return r
}

func check(err error) {
	if err != nil {
		log.Panic(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}
