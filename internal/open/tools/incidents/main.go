//go:build linux

// Command incidents records real clusters of etcd and raftexample with faults, and scores what "raftviz open" says
// about their logs. `make accuracy` does both. README.md has the method, and docs/open.md the results.
//
// A recording takes about 30 s, and many can run at the same time. It needs Linux, strace with the right to attach to
// a process, and the programs of build-etcd. All addresses are loopback addresses.
package main

import (
	"bytes"
	"flag"
	"fmt"
	"log"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"

	"github.com/schollz/progressbar/v3"

	"raftviz/internal/open/tools/accuracy"
)

const usage = `usage:
  incidents record ETCD DIR SEED                record DIR/SEED, unless it exists; ETCD is the directory of build-etcd
  incidents example RAFTEXAMPLE DIR SEED        the same for the program raftexample
  incidents [flags] score RAFTVIZ RECORDING...  score the reports of the program RAFTVIZ
  incidents case RECORDING NAME DIR             write the files of a case to DIR, and print what was done`

var recorders = map[string]func(seed int, programs, into string){"record": record, "example": recordExample}

func main() {
	log.SetFlags(0)
	list := flag.Bool("list", false, "list the wrong statements, and the causes that are missed with all logs")
	formats := flag.Int("formats", 1000, "use at most this `number` of export formats for each recording")
	flag.Usage = func() {
		log.Print(usage)
		flag.PrintDefaults()
		os.Exit(2)
	}
	flag.Parse()
	switch args := flag.Args(); {
	case len(args) == 4 && recorders[args[0]] != nil:
		programs := must(filepath.Abs(args[1]))
		seed := must(strconv.ParseUint(args[3], 10, 31))
		into := filepath.Join(args[2], args[3])
		if _, err := os.Stat(filepath.Join(into, "truth.json")); err != nil {
			recorders[args[0]](int(seed), programs, into)
			fmt.Println(into)
		}
	case len(args) >= 3 && args[0] == "score":
		score(args[1], args[2:], *formats, *list)
	case len(args) == 4 && args[0] == "case":
		writeCase(read(args[1]), args[2], args[3])
	default:
		flag.Usage()
	}
}

func score(raftviz string, dirs []string, formats int, list bool) {
	var table accuracy.Table
	progress := progressbar.NewOptions(len(dirs), progressbar.OptionSetWriter(os.Stderr), progressbar.OptionClearOnFinish(), progressbar.OptionSetVisibility(!list))
	for _, dir := range dirs {
		r := read(dir)
		for _, c := range r.Cases(formats) {
			report, refusal := open(raftviz, &c)
			statements := []accuracy.Statement{{Verdict: accuracy.Missed, Text: "refused: " + refusal}}
			if refusal == "" {
				statements = must(r.Score(&c, report))
			}
			table.Add(&r.Truth, &c, statements)
			for _, s := range statements {
				if list && (s.Verdict >= accuracy.WrongProbably || s.Verdict == accuracy.Missed && c.Name == "all") {
					fmt.Println(r.Seed, c.Name, s.Verdict, s.Text)
				}
			}
		}
		check(progress.Add(1))
	}
	fmt.Print(&table)
}

// open returns the JSON report about a case, or the line with which raftviz refuses the files.
func open(raftviz string, c *accuracy.Case) (report []byte, refusal string) {
	dir := must(os.MkdirTemp("", "case"))
	defer os.RemoveAll(dir)
	check(c.Write(dir))
	report, err := exec.Command(raftviz, append([]string{"open", "--json"}, c.Paths(dir)...)...).Output()
	if exit, ok := err.(*exec.ExitError); ok {
		if bytes.Count(exit.Stderr, []byte("\n")) != 1 {
			log.Fatalf("%s failed on %s: %v\n%s", raftviz, dir, err, exit.Stderr)
		}
		return nil, string(bytes.TrimSpace(exit.Stderr))
	}
	check(err)
	return report, ""
}

func writeCase(r *accuracy.Recording, name, dir string) {
	const clock = "15:04:05.000"
	fmt.Println("etcd", r.Version, r.Flags, r.Names, "until", r.End.UTC().Format(clock))
	for _, a := range r.Actions {
		fmt.Println(a.Begin.UTC().Format(clock), a.End.UTC().Format(clock), a.Kind, a.Members, a.Others)
	}
	for _, c := range r.Cases(math.MaxInt16) {
		if c.Name == name {
			check(c.Write(dir))
			return
		}
	}
	log.Fatalf("%s: the recording has no such case; score -list prints their names", name)
}

func read(dir string) *accuracy.Recording {
	r, err := accuracy.Read(os.DirFS(dir), ".")
	if err != nil {
		log.Fatalf("%s: %v", dir, err)
	}
	return r
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}
