// Package labtest helps tests that start many clusters or take long. It does not import
// package testing, which adds its flags to every program that it is in.
package labtest

import (
	"flag"
	"fmt"
	"net"
	"os"
	"runtime"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"sync"

	"go.etcd.io/etcd/server/v3/wal"

	"raftviz/cluster/internal/testhook"
)

// effortVariable is the environment variable that makes tests longer. Its value multiplies the
// number of repetitions. `make test-long` sets it.
const effortVariable = "RAFTVIZ_TEST_EFFORT"

// shareVariable makes the long tests shorter again. With the value N, they run a fixed Nth of their seeds and cases.
const shareVariable = "RAFTVIZ_TEST_SHARE"

// Rounds returns the number of repetitions for a test with n repetitions by default. It is n times
// RAFTVIZ_TEST_EFFORT, a fifth of that with -short, and at least 1.
func Rounds(n int) int {
	n *= readFactor(effortVariable)
	if short := flag.Lookup("test.short"); short != nil && short.Value.String() == "true" {
		n /= 5
	}
	return max(1, n)
}

// Long reports whether RAFTVIZ_TEST_EFFORT makes tests longer.
func Long() bool { return readFactor(effortVariable) > 1 }

// Whole reports whether the long tests run all seeds and cases. Only then can a test assert that they reach each kind.
func Whole() bool { return Long() && readFactor(shareVariable) == 1 }

// Size returns short in the short tests, and long in the whole long tests. A share gets that part of long, but no less than
// short. If long is the smaller number, it is a stride, so a share multiplies it.
func Size(short, long int) int {
	switch share := readFactor(shareVariable); {
	case !Long():
		return short
	case long < short:
		return min(short, long*share)
	default:
		return max(short, (long+share-1)/share)
	}
}

// Sample returns every nth case, beginning with the first. The whole long tests get all cases. A share gets its part, but at
// least every nth case. It counts from the last case, so that it mostly has other cases than the short tests.
func Sample[T any](cases []T, n int) (some []T) {
	first, stride := 0, n
	if Long() {
		stride = min(n, readFactor(shareVariable))
		first = max(0, len(cases)-1) % max(1, stride)
	}
	for i := first; i < len(cases); i += stride {
		some = append(some, cases[i])
	}
	return some
}

// OnlyLong skips a test, except in the long tests.
func OnlyLong(t interface{ Skip(...any) }) {
	if !Long() {
		t.Skip("make test-long runs this test")
	}
}

// readFactor returns the value of an environment variable, 1 by default.
func readFactor(variable string) int {
	text := os.Getenv(variable)
	if text == "" {
		return 1
	}
	n, err := strconv.Atoi(text)
	if err != nil || n < 1 {
		panic(fmt.Sprintf("%s is %q; allowed are whole numbers from 1 on", variable, text))
	}
	return n
}

const (
	// rapid tries fewChecks cases in a package that calls Main. The long tests try checks times their effort.
	fewChecks, checks = 10, 20
	// parallel is how many tests run at the same time at least. Many of them wait for a clock or a process.
	parallel = 8
	// memory is a directory in memory. Not every system has it.
	memory = "/dev/shm"
)

// Main runs the tests of a package that starts many clusters, and returns what m.Run returns.
// TestMain calls it with its *testing.M.
//
// Temporary files are in memory if there is room and TMPDIR names no other place, because
// etcd's wal syncs each file that it creates. Go collects garbage less often, because each WAL
// has buffers of more than a megabyte. Property tests have a fixed seed; -rapid.seed=0 chooses a random one.
//
// Benchmarks run without these settings, because users do not have them.
func Main(m interface{ Run() int }) int {
	if benchmarking() {
		return m.Run()
	}
	if os.Getenv("TMPDIR") == "" && hasRoom(memory) {
		if dir, err := os.MkdirTemp(memory, "raftviz-test-"); err == nil {
			defer os.RemoveAll(dir)
			os.Setenv("TMPDIR", dir)
		}
	}
	if os.Getenv("GOGC") == "" {
		debug.SetGCPercent(400)
	}
	if f := flag.Lookup("rapid.checks"); f != nil {
		_ = f.Value.Set(strconv.Itoa(Size(fewChecks, checks*readFactor(effortVariable)))) // rapid tries a fifth with -short
	}
	if f := flag.Lookup("rapid.seed"); f != nil && os.Getenv("RAPID_SEED") == "" {
		_ = f.Value.Set("1")
	}
	if f := flag.Lookup("test.parallel"); f != nil {
		_ = f.Value.Set(strconv.Itoa(max(parallel, runtime.GOMAXPROCS(0))))
	}
	return m.Run()
}

// MainWithSmallWAL is Main with WAL segments of at most 64 KiB. Each start of a node allocates two segments, and each
// crash reads one.
func MainWithSmallWAL(m interface{ Run() int }) int {
	if !benchmarking() {
		wal.SegmentSizeBytes = min(wal.SegmentSizeBytes, 64<<10)
	}
	return Main(m)
}

// MainInMemory is MainWithSmallWAL, but labs without a data directory have their files in memory, as in a search. They make
// the same steps, and start much faster. A test about files calls RealFiles. The long tests have real files.
func MainInMemory(m interface{ Run() int }) int {
	testhook.LabsInMemory.Store(!benchmarking() && !Long())
	return MainWithSmallWAL(m)
}

// RealFiles gives real files to the labs that start before a test ends. A test needs them to look at the size of a file, at
// a quota, or at TMPDIR. The test cannot be parallel, but its subtests can.
func RealFiles(t interface {
	Setenv(key, value string)
	Cleanup(func())
}) {
	t.Setenv(effortVariable, os.Getenv(effortVariable)) // this panics in a parallel test
	before := testhook.LabsInMemory.Swap(false)
	t.Cleanup(func() { testhook.LabsInMemory.Store(before) })
}

// ReplayInMemory gives files in memory to the labs that replay starts, also in the long tests. It is for a test that
// repeats one run very often, after that has run on real files. The test cannot be parallel.
func ReplayInMemory(replay func()) {
	before := testhook.LabsInMemory.Swap(true)
	defer testhook.LabsInMemory.Store(before)
	replay()
}

// benchmarking reports whether go test has the flag -bench. The flags are not parsed yet.
func benchmarking() bool {
	return slices.ContainsFunc(os.Args, func(arg string) bool { return arg == "-test.bench" || strings.HasPrefix(arg, "-test.bench=") })
}

// portBlock is the number of ports that a process reserves at once.
const portBlock = 100

// ports has the state of FreePort.
var ports struct {
	sync.Mutex
	tried int
	// reserved has a listener on the first port of each block that this process uses. Tests of other packages run at the
	// same time, and skip these blocks.
	reserved []net.Listener
}

// FreePort returns a free port of 127.0.0.1, for a process that starts soon. The port is below
// those that the operating system chooses for connections and listeners, so other tests do not take
// it in the meantime.
func FreePort() int {
	ports.Lock()
	defer ports.Unlock()
	for {
		port := 10_000 + (portBlock*os.Getpid()+ports.tried)%20_000
		ports.tried++
		switch l, err := net.Listen("tcp", fmt.Sprintf("127.0.0.1:%d", port)); {
		case port%portBlock == 0 && err == nil:
			ports.reserved = append(ports.reserved, l)
		case port%portBlock == 0:
			ports.tried += portBlock - 1
		case err == nil:
			l.Close()
			return port
		}
	}
}

// LongestElection is an election timeout with which a busy machine does not change the leader of a live cluster.
const LongestElection = 1000
