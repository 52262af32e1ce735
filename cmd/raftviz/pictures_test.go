package main

import (
	"bytes"
	"flag"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftviz/ui/lang"
)

var update = flag.Bool("update", false, "draw the pictures in docs/pictures")

// TestPicturesAreFresh draws the pictures of the documentation with the commands in their scripts.
func TestPicturesAreFresh(t *testing.T) {
	t.Setenv("XDG_CONFIG_HOME", t.TempDir())
	t.Chdir("../..")
	scripts, err := filepath.Glob("docs/pictures/*.raft")
	if err != nil || len(scripts) == 0 {
		t.Fatalf("no pictures: %v", err)
	}
	for _, script := range scripts {
		t.Run(filepath.Base(script), func(t *testing.T) {
			args := commandOf(t, script)
			picture := args[len(args)-1]
			if picture != strings.TrimSuffix(script, ".raft")+".svg" {
				t.Errorf("the command in %s draws %s, want a picture of the same name", script, picture)
			}
			checkShown(t, picture)
			want := draw(t, args)
			if len(want) >= 1_000_000 {
				t.Errorf("%s has %d bytes, want less than 1 MB", picture, len(want))
			}
			if *update {
				if err := os.WriteFile(picture, want, 0o644); err != nil {
					t.Fatal(err)
				}
			}
			if got, err := os.ReadFile(picture); err != nil || !bytes.Equal(got, want) {
				t.Errorf("%s differs from the screen; renew it with: make pictures (%v)", picture, err)
			}
		})
	}
}

// lessonPicture is the guide's picture of a lesson. lessonStep is the exported file of its step.
const (
	lessonPicture = "docs/pictures/lesson.svg"
	lessonStep    = "election-11.svg"
)

// TestThePictureOfALessonIsFresh draws the step of a lesson that the guide shows.
func TestThePictureOfALessonIsFresh(t *testing.T) {
	t.Setenv("XDG_CONFIG_HOME", t.TempDir())
	t.Chdir("../..")
	dir := t.TempDir()
	root := newRoot(lang.English)
	root.SetArgs([]string{"walk", "export", "election", "--text", "--size", "120x36", "--lang", "en", "-o", dir})
	if err := root.Execute(); err != nil {
		t.Fatal(err)
	}
	want, err := os.ReadFile(filepath.Join(dir, lessonStep))
	if err != nil {
		t.Fatal(err)
	}
	if *update {
		if err := os.WriteFile(lessonPicture, want, 0o644); err != nil {
			t.Fatal(err)
		}
	}
	if got, err := os.ReadFile(lessonPicture); err != nil || !bytes.Equal(got, want) {
		t.Errorf("%s differs from the screen; renew it with: make pictures (%v)", lessonPicture, err)
	}
	checkShown(t, lessonPicture)
}

// TestThePictureOfAnIncidentIsFresh draws the report about a real cluster that docs/open.md shows.
func TestThePictureOfAnIncidentIsFresh(t *testing.T) {
	t.Setenv("XDG_CONFIG_HOME", t.TempDir())
	const shown = "docs/pictures/incident.svg"
	picture, err := filepath.Abs("../../" + shown)
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir("../../internal/open/testdata/incidents/stalled-leader-with-data")
	want := draw(t, []string{"open", "alpha.log", "beta.log", "gamma.log", "--screenshot", picture})
	if *update {
		if err := os.WriteFile(picture, want, 0o644); err != nil {
			t.Fatal(err)
		}
	}
	if got, err := os.ReadFile(picture); err != nil || !bytes.Equal(got, want) {
		t.Errorf("%s differs from the screen; renew it with: make pictures (%v)", shown, err)
	}
	t.Chdir("../../../../..")
	checkShown(t, shown)
}

// checkShown checks that a page shows a picture.
func checkShown(t *testing.T, picture string) {
	t.Helper()
	for _, page := range []string{"README.md", "docs/guide.md", "docs/raftexample.md", "docs/debug.md", "docs/open.md"} {
		text, err := os.ReadFile(page)
		if err != nil {
			t.Fatal(err)
		}
		if link, err := filepath.Rel(filepath.Dir(page), picture); err == nil && bytes.Contains(text, []byte("]("+filepath.ToSlash(link)+")")) {
			return
		}
	}
	t.Errorf("no page shows %s", picture)
}

// commandOf returns the arguments of the command that draws a picture. They are in a comment of its script.
func commandOf(t *testing.T, script string) []string {
	t.Helper()
	text, err := os.ReadFile(script)
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(text)) {
		if command, ok := strings.CutPrefix(line, "# raftviz "); ok {
			return strings.Fields(command)
		}
	}
	t.Fatalf("%s has no comment with the command that draws its picture", script)
	return nil
}

// draw runs the command with another output file and returns the picture.
func draw(t *testing.T, args []string) []byte {
	t.Helper()
	args = slices.Clone(args)
	out := filepath.Join(t.TempDir(), "picture.svg")
	args[len(args)-1] = out
	root := newRoot(lang.English)
	root.SetArgs(args)
	if err := root.Execute(); err != nil {
		t.Fatal(err)
	}
	data, err := os.ReadFile(out)
	if err != nil {
		t.Fatal(err)
	}
	return data
}
