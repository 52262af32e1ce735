package pictures

import (
	"bytes"
	"encoding/json"
	"encoding/xml"
	"errors"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"charm.land/cvt"

	"raftviz/cluster/command"
	"raftviz/cluster/script"
	"raftviz/ui/frame"
	"raftviz/ui/screen"
	"raftviz/ui/screen/screentest"
)

// pictureOf returns a picture of 120x40 cells for a script with these lines.
func pictureOf(t *testing.T, lines ...string) Picture {
	t.Helper()
	path := filepath.Join(t.TempDir(), "a.raft")
	if err := os.WriteFile(path, []byte(strings.Join(lines, "\n")), 0o600); err != nil {
		t.Fatal(err)
	}
	return Picture{Script: path, Width: 120, Height: 40}
}

// open returns a screen of 120x40 cells on which the program has run the lines.
func open(t *testing.T, lines []string) *screentest.Driver[*screen.Model] {
	t.Helper()
	return screentest.Open(t, 120, 40, withTools(screen.Options{Commands: lines}).Probe)
}

// putScript is a script that puts a value.
var putScript = []string{"cluster nodes=3 seed=42", "until leader != 0", "run 3", "put x 鍵", "settle"}

// screenshot returns the screenshot of a step. The extension of file decides the format.
func screenshot(t *testing.T, p Picture, at int, file string) string {
	t.Helper()
	got, err := p.Screenshot(at, file)
	if err != nil {
		t.Fatal(err)
	}
	return got
}

// TestAScreenshotEqualsTheScreen runs the same script with and without a screen.
func TestAScreenshotEqualsTheScreen(t *testing.T) {
	s := open(t, putScript)
	got := screenshot(t, pictureOf(t, putScript...), Newest, "a.txt")
	if want := plainText(drawInto(s.M.Frame(), 120, 40)); got != want {
		t.Errorf("the screenshot is\n%s\nwant the screen\n%s", got, want)
	}
}

func TestScreenshotsOfAScriptAreIdentical(t *testing.T) {
	for _, file := range []string{"a.svg", "a.txt"} {
		p := pictureOf(t, putScript...)
		if a, b := screenshot(t, p, Newest, file), screenshot(t, p, Newest, file); a != b || a == "" {
			t.Errorf("%s: two screenshots of the same script differ, or are empty", file)
		}
	}
}

func TestScreenshotShowsTheChosenStepNodeAndView(t *testing.T) {
	p := pictureOf(t, putScript...)
	p.Node = 3
	if got := screenshot(t, p, 17, "a.txt"); !strings.Contains(got, "step 17 of ") || !strings.Contains(got, "┏ n3") {
		t.Errorf("want step 17 with n3 selected, got\n%s", got)
	}
	p.View, p.ASCII = "events", true
	if got := screenshot(t, p, Newest, "a.txt"); strings.Contains(got, "in flight") || strings.ContainsAny(got, "│─▸●") || !strings.Contains(got, "鍵") {
		t.Errorf("want the events, drawn with ASCII characters, got\n%s", got)
	}
}

func TestScreenshotErrorsSayWhatIsWrong(t *testing.T) {
	var unmet *command.Unmet
	var inLine *script.Error
	good := pictureOf(t, putScript...)
	if _, err := pictureOf(t, "settle", `expect node(1).kv["x"] == "1"`).Screenshot(Newest, "a.svg"); !errors.As(err, &unmet) || !errors.As(err, &inLine) || inLine.Line != 2 {
		t.Errorf("the error of a failed expectation is %v, want an unmet expectation in line 2", err)
	}
	if _, err := pictureOf(t, "settle", "frobnicate").Screenshot(Newest, "a.svg"); !errors.As(err, &inLine) || inLine.Line != 2 {
		t.Errorf("the error of an unknown command is %v, want an error in line 2", err)
	}
	for name, tt := range map[string]struct {
		change func(*Picture)
		at     int
		file   string
		want   string
	}{
		"extension": {func(*Picture) {}, Newest, "a.png", `"a.png" has the extension ".png"; allowed are .svg and .txt`},
		"size":      {func(p *Picture) { p.Width = 10 }, Newest, "a.svg", "a screen of 10x40 is out of range; allowed are 40x10 to 1000x500"},
		"node":      {func(p *Picture) { p.Node = 4 }, Newest, "a.svg", "there is no node 4 at step"},
		"step":      {func(*Picture) {}, 99999, "a.svg", "goto: "},
		"theme":     {func(p *Picture) { p.Theme = "pink" }, Newest, "a.svg", `theme "pink" is unknown; allowed are auto, dark`},
	} {
		p := good
		tt.change(&p)
		if got, err := p.Screenshot(tt.at, tt.file); err == nil || !strings.HasPrefix(err.Error(), tt.want) || got != "" {
			t.Errorf("%s: the error is %v, want %s", name, err, tt.want)
		}
	}
}

// TestScreenshotShowsAViolation runs a script that violates a safety property.
func TestScreenshotShowsAViolation(t *testing.T) {
	p := Picture{Script: "../../cluster/testdata/rules/send-before-save.raft", Width: 120, Height: 40}
	if got := screenshot(t, p, Newest, "a.txt"); !strings.Contains(got, "✗ election-safety") {
		t.Errorf("the screenshot shows no violation:\n%s", got)
	}
}

// A script costs the same with and without the questions whose answers are not shown.
func TestAScriptReplaysNothingForHiddenOutput(t *testing.T) {
	start, end := []string{"cluster seed=1", "until leader != 0", "crash 1", "crash 2"}, []string{"run 1"}
	for name, run := range map[string]func(lines []string){
		"--script":   func(lines []string) { open(t, lines) },
		"screenshot": func(lines []string) { screenshot(t, pictureOf(t, lines...), Newest, "a.txt") },
	} {
		without := screentest.Allocated(func() { run(slices.Concat(start, end)) })
		with := screentest.Allocated(func() { run(slices.Concat(start, []string{"check", "why leader", "stack", "can leader == 1"}, end)) })
		if with > without*3/2 {
			t.Errorf("%s allocates %d bytes instead of %d", name, with, without)
		}
	}
}

// cast is a parsed recording.
type cast struct {
	Version, Width, Height int
	Title                  string
	times                  []float64
	output                 []string
}

// readCast parses a recording in the format asciicast v2.
func readCast(t *testing.T, data []byte) *cast {
	t.Helper()
	d := json.NewDecoder(bytes.NewReader(data))
	c := &cast{}
	if err := d.Decode(c); err != nil {
		t.Fatal(err)
	}
	for d.More() {
		var event [3]any
		if err := d.Decode(&event); err != nil {
			t.Fatal(err)
		}
		at, isTime := event[0].(float64)
		text, isText := event[2].(string)
		if !isTime || !isText || event[1] != "o" {
			t.Fatalf("%v is not an output event", event)
		}
		c.times, c.output = append(c.times, at), append(c.output, text)
	}
	return c
}

// recordScript returns the recording of a script.
func recordScript(t *testing.T, p Picture) []byte {
	t.Helper()
	var b bytes.Buffer
	if err := p.Record(&b, time.Second); err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

// TestARecordingEndsWithTheLastScreen plays a recording in a terminal emulator.
func TestARecordingEndsWithTheLastScreen(t *testing.T) {
	p := pictureOf(t, putScript...)
	c := readCast(t, recordScript(t, p))
	if c.Version != 2 || c.Width != 120 || c.Height != 40 || c.Title == "" {
		t.Errorf("the header is %+v, want version 2, 120x40 and a title", c)
	}
	emulator := cvt.NewEmulator(120, 40)
	for i, text := range c.output {
		if i > 0 && c.times[i] <= c.times[i-1] {
			t.Errorf("event %d is at %v s, but the one before it is at %v s", i, c.times[i], c.times[i-1])
		}
		if _, err := emulator.WriteString(text); err != nil {
			t.Fatal(err)
		}
	}
	want := screenshot(t, p, Newest, "a.txt")
	var got strings.Builder
	for line := range strings.Lines(emulator.String() + "\n") {
		got.WriteString(strings.TrimRight(line, " \r\n") + "\n")
	}
	if strings.TrimRight(got.String(), "\n") != strings.TrimRight(want, "\n") {
		t.Errorf("the last frame is\n%s\nwant\n%s", &got, want)
	}
}

// TestARecordingShowsTheStepsOfACommand counts the frames. Each command has one frame, and at most
// maxFrames more for its steps. Unchanged lines are not written again.
func TestARecordingShowsTheStepsOfACommand(t *testing.T) {
	p := pictureOf(t, "cluster seed=42", "step 3", "run 30")
	p.NoMotion = true
	data := recordScript(t, p)
	c := readCast(t, data)
	const maxFrames = 24
	const fewest, most = 1 + 3 + 10, 1 + 3 + maxFrames + 1 // one for cluster, 3 for step 3, the others for run 30
	if frames := len(c.output) - 1; frames < fewest || frames > most {
		t.Errorf("the recording has %d frames, want %d to %d", frames, fewest, most)
	}
	for i, text := range c.output[1:] {
		if strings.Contains(text, "\x1b[2;1H") {
			t.Errorf("event %d writes the row of the views again, although it has not changed", i+1)
		}
	}
	if !bytes.Equal(data, recordScript(t, p)) {
		t.Error("two recordings of the same script differ")
	}
}

// TestAMovingPictureShowsOneFrameAtATime reads the texts that are visible at the beginning and at the end.
func TestAMovingPictureShowsOneFrameAtATime(t *testing.T) {
	p := pictureOf(t, "cluster seed=1", "until leader == 3", "settle", "put x 1", "step 4")
	p.From = 124
	var file bytes.Buffer
	if err := p.RecordSVG(&file, time.Second); err != nil {
		t.Fatal(err)
	}
	var film struct {
		Groups []struct {
			Animate struct {
				Values string `xml:"values,attr"`
			} `xml:"animate"`
			Texts []string `xml:"text"`
		} `xml:"g>g"`
	}
	if err := xml.Unmarshal(file.Bytes(), &film); err != nil {
		t.Fatal(err)
	}
	for step, has := range map[int]func(s, part string) bool{124: strings.HasPrefix, 128: strings.HasSuffix} {
		visible := map[string]bool{}
		for _, g := range film.Groups {
			for _, text := range g.Texts {
				visible[text] = visible[text] || !has(g.Animate.Values, "hidden")
			}
		}
		if !visible[strconv.Itoa(step)] || visible["#6"] != (step == 128) || !visible["raftviz"] && !visible["lab"] {
			t.Errorf("at step %d these texts are visible: %v", step, visible)
		}
	}
}

// plainRecording returns the recording of a script without its colours.
func plainRecording(t *testing.T, p Picture) string {
	return regexp.MustCompile(`\\u001b\[[0-9;]*m`).ReplaceAllString(string(recordScript(t, p)), "")
}

func TestARecordingSelectsANode(t *testing.T) {
	for _, lines := range [][]string{putScript, putScript[1:]} { // with and without the command cluster
		p := pictureOf(t, lines...)
		p.Node = 3
		if all := plainRecording(t, p); !strings.Contains(all, "┏ n3") || strings.Contains(all, "┏ n1") || strings.Contains(all, "┏ n2") {
			t.Errorf("n3 is not selected in every frame of %q", lines)
		}
	}
	p := pictureOf(t, "cluster nodes=1", "until leader != 0", "settle", "add 2")
	p.Node = 2
	if !strings.Contains(plainRecording(t, p), "┏ n2") {
		t.Error("a node that the script adds is not selected")
	}
}

func TestRecordingErrorsSayWhatIsWrong(t *testing.T) {
	var unmet *command.Unmet
	if err := pictureOf(t, "settle", "expect leader == 3").Record(&bytes.Buffer{}, time.Second); !errors.As(err, &unmet) {
		t.Errorf("the error of a failed expectation is %v, want an unmet expectation", err)
	}
	p := pictureOf(t, "settle")
	p.Node = 9
	if err := p.Record(&bytes.Buffer{}, time.Second); err == nil || !strings.Contains(err.Error(), "there is no node 9") {
		t.Errorf("the error for the missing node 9 is %v", err)
	}
}

// TestScreenshotWaitsForLookups draws the two views that need a lookup: one shows the files of a
// node, the other one whether the operations are linearizable.
func TestScreenshotWaitsForLookups(t *testing.T) {
	p := pictureOf(t, "cluster seed=1", "settle", "campaign 1", "settle", "put x 1", "settle")
	p.Node = 1
	for page, want := range map[frame.Page]string{frame.DiskPage: "2/5 x=1", frame.KeyValuePage: "✓ linearizable up to step"} {
		p.View = page.String()
		got, err := p.Screenshot(Newest, "x.txt")
		if err != nil || !strings.Contains(got, want) {
			t.Errorf("the view %v has no %q (%v):\n%s", page, want, err, got)
		}
	}
}

func TestAStepWithinATickHasItsReady(t *testing.T) {
	p := pictureOf(t, "cluster seed=1", "run 20 settled")
	p.Width, p.Height = 80, 24
	p.View = "ring"
	if got := screenshot(t, p, 66, "a.txt"); !strings.Contains(got, "── Ready of n1") {
		t.Errorf("the caption covers the Ready:\n%s", got)
	}
	if got := screenshot(t, p, 67, "a.txt"); !strings.Contains(got, "Ready #2 of n1") {
		t.Errorf("the picture lacks the Ready:\n%s", got)
	}
}
