//go:build linux

package screen

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/command"
	"raftviz/ui/screen/screentest"
)

// This file measures the output and the processor time of the program.

// cpuMillis returns the processor time that a process has used, in milliseconds. The pid "self"
// stands for the test.
func cpuMillis(b *testing.B, pid string) int {
	b.Helper()
	stat, err := os.ReadFile("/proc/" + pid + "/stat")
	if err != nil {
		b.Skip("no /proc: ", err)
	}
	fields := strings.Fields(string(stat[strings.LastIndexByte(string(stat), ')')+1:]))
	var user, system int
	if _, err := fmt.Sscan(fields[11]+" "+fields[12], &user, &system); err != nil {
		b.Fatal(err)
	}
	return 10 * (user + system) // Linux counts in hundredths of a second
}

// waitForQuiet waits until the program writes nothing for a short time, and returns the output
// since the last wait.
func waitForQuiet(tm *screentest.Terminal) string {
	output := tm.NewOutput()
	for {
		time.Sleep(150 * time.Millisecond)
		now := tm.NewOutput()
		if now == output {
			return output
		}
		output = now
	}
}

func TestAPausedProgramWritesNothing(t *testing.T) {
	t.Parallel()
	tm := raftviz(t)
	tm.Wait("n1 ▪ follower")
	tm.TypeKeys("S:") // the prompt has a cursor, which must not blink
	tm.Wait("settle")
	waitForQuiet(tm)
	tm.TakeOutput()
	time.Sleep(time.Second) // there is no condition to wait for: nothing must happen
	if output := waitForQuiet(tm); output != "" {
		t.Errorf("the program has written %q", output)
	}
}

// build builds the program, and returns its path.
func build(b *testing.B) string {
	b.Helper()
	path := filepath.Join(b.TempDir(), "raftviz")
	if out, err := exec.Command("go", "build", "-o", path, "raftviz/cmd/raftviz").CombinedOutput(); err != nil {
		b.Fatalf("%v\n%s", err, out)
	}
	return path
}

// percentile returns the p-th percentile of the durations, in milliseconds. It sorts them.
func percentile(all []time.Duration, p int) float64 {
	slices.Sort(all)
	return float64(all[len(all)*p/100].Microseconds()) / 1000
}

// pollInterval is the interval in which benchmarks look at the output.
const pollInterval = 200 * time.Microsecond

// BenchmarkFirstFrame measures the time from the start of the process to its first complete
// screen.
func BenchmarkFirstFrame(b *testing.B) {
	path := build(b)
	var all []time.Duration
	for b.Loop() {
		cmd := exec.Command(path)
		cmd.Env = append(os.Environ(), "TERM=tmux-256color")
		begun := time.Now()
		tm := screentest.InTerminal(b, cmd)
		tm.Poll("q quit", pollInterval)
		all = append(all, time.Since(begun))
		tm.TypeKeys("q")
		<-tm.Ended
	}
	b.ReportMetric(percentile(all, 50), "median-ms")
}

// BenchmarkIdle measures the processor time per second that the program uses while nobody uses it.
// For comparison, it also measures a loop that only waits for a ticker, as Bubble Tea's renderer
// does.
func BenchmarkIdle(b *testing.B) {
	cmd := exec.Command(build(b))
	cmd.Env = append(os.Environ(), "TERM=tmux-256color")
	tm := screentest.InTerminal(b, cmd)
	tm.Wait("q quit")
	pid := fmt.Sprint(cmd.Process.Pid)
	before := cpuMillis(b, pid)
	for b.Loop() {
		time.Sleep(time.Second)
	}
	b.ReportMetric(float64(cpuMillis(b, pid)-before)/float64(b.N), "cpu-ms/s")
	tm.TypeKeys("q")
	<-tm.Ended

	before = cpuMillis(b, "self")
	ticker := time.NewTicker(time.Second / 60)
	defer ticker.Stop()
	for range 60 * b.N {
		<-ticker.C
	}
	b.ReportMetric(float64(cpuMillis(b, "self")-before)/float64(b.N), "ticker-cpu-ms/s")
}

// BenchmarkKeyToFrame measures the time from a key to the next frame while the lab plays at full
// speed. It opens and closes the help, in a terminal and in tmux.
func BenchmarkKeyToFrame(b *testing.B) {
	path := build(b)
	tmux := []string{"tmux", "-L", fmt.Sprint("raftviz-bench-", os.Getpid()), "-u", "-f", "/dev/null"}
	for name, line := range map[string][]string{"pty": {path, "--seed=1"}, "tmux": append(slices.Clone(tmux), "attach")} {
		b.Run(name, func(b *testing.B) {
			if _, err := exec.LookPath(line[0]); err != nil {
				b.Skip("tmux is not installed")
			}
			if name == "tmux" {
				start := append(slices.Clone(tmux[1:]), "new-session", "-d", "-x", "120", "-y", "40", path, "--seed=1")
				if out, err := exec.Command(tmux[0], start...).CombinedOutput(); err != nil {
					b.Skipf("tmux does not start: %v: %s", err, out)
				}
				defer func() { _ = exec.Command(tmux[0], append(slices.Clone(tmux[1:]), "kill-server")...).Run() }()
			}
			cmd := exec.Command(line[0], line[1:]...)
			cmd.Env = append(os.Environ(), "TERM=xterm-256color")
			tm := screentest.InTerminal(b, cmd)
			tm.Wait("q quit")
			tm.TypeKeys("P++++++")
			tm.Wait("64×")
			var all []time.Duration
			for b.Loop() {
				tm.TakeOutput()
				begun := time.Now()
				tm.TypeKeys("?")
				tm.Poll("keys to begin with", pollInterval)
				all = append(all, time.Since(begun))
				tm.TypeKeys("q")
				// Without different pauses, all keys would meet the renderer's clock at the same moment.
				time.Sleep(time.Duration(30+len(all)%17) * time.Millisecond)
			}
			b.ReportMetric(percentile(all, 50), "median-ms")
			b.ReportMetric(percentile(all, 99), "p99-ms")
			tm.TypeKeys("\x03")
			<-tm.Ended
		})
	}
}

// BenchmarkBackInTheDiskView holds the key for the step before, in a lab with 100,000 steps of puts. It measures the time
// from a key to its screen while files are read in the background, and from the last key until its files are known.
func BenchmarkBackInTheDiskView(b *testing.B) {
	s := open(b, 200, 60, "cluster seed=1", "until leader != 0", "settle")
	for i := 0; s.M.Engine.Snapshot().Lab.Len() < 100_000; i++ {
		s.M.Engine.Run(command.Read(fmt.Sprintf("put key%d value", i%40)))
		s.M.Engine.Run(command.Read("settle"))
	}
	s.Do("put x 1")
	s.Press("alt+1", "7")
	msgs := make(chan tea.Msg, 1000)
	update := func(msg tea.Msg) {
		_, cmd := s.M.Update(msg)
		screentest.Perform(cmd, msgs)
	}
	var keys, files []time.Duration
	for b.Loop() {
		for range 40 { // the steps of one put
			begun := time.Now()
			for len(msgs) > 0 {
				update(<-msgs)
			}
			update(tea.KeyMsg{Type: tea.KeyLeft})
			_ = s.M.View()
			keys = append(keys, time.Since(begun))
		}
		begun := time.Now()
		s.WaitUntilIdle(msgs)
		files = append(files, time.Since(begun))
		if d := s.M.Lookups.Disk(&s.M.Viewer); d == nil || d.Step != s.M.Viewer.At() || !s.M.Viewer.Past() {
			b.Fatalf("step %d has the files %+v", s.M.Viewer.At(), d)
		}
	}
	b.ReportMetric(percentile(keys, 50), "median-ms")
	b.ReportMetric(percentile(keys, 99), "p99-ms")
	b.ReportMetric(percentile(files, 50), "files-ms")
}

// BenchmarkWhatBreaks measures the processor time from the key to the answer, for each of the 120 orders.
func BenchmarkWhatBreaks(b *testing.B) {
	var seconds []float64
	for b.Loop() {
		for _, order := range allOrders() {
			s := open(b, 80, 24, "cluster", "settle", loopLine(order))
			s.Press("M")
			began := cpuMillis(b, "self")
			s.Press("!")
			seconds = append(seconds, float64(cpuMillis(b, "self")-began)/1000)
		}
	}
	slices.Sort(seconds)
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(seconds[len(seconds)/2], "median-cpu-s")
	b.ReportMetric(slices.Max(seconds), "worst-cpu-s")
}
