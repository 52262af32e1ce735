package session

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestOnlySaveWithExclamationMarkOverwritesAFile(t *testing.T) {
	dir := t.TempDir()
	path := filepath.Join(dir, "a.raft")
	if err := os.WriteFile(path, []byte("precious\n"), 0o644); err != nil {
		t.Fatal(err)
	}
	s := newWithLeader(t)
	mustFail(t, s, "save "+path, "save: "+path+" exists; save! overwrites it")
	if got := readFile(t, path); got != "precious\n" {
		t.Errorf("save has changed the file to %q", got)
	}
	if got, want := mustDo(t, s, "save! "+path), "121 steps of main are in "+path+"\n"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
	if got := readFile(t, path); !strings.HasPrefix(got, "cluster nodes=3 ") || !strings.Contains(got, "\nput x 1\n") {
		t.Errorf("the file lacks cluster or put; it has\n%s", got)
	}
	if left, _ := filepath.Glob(dir + "/.*"); len(left) > 0 {
		t.Errorf("temporary files remain: %v", left)
	}
}

func TestSaveSaysWhyItFails(t *testing.T) {
	dir := t.TempDir()
	s := newWithLeader(t)
	missing := filepath.Join(dir, "no", "a.raft")
	mustFail(t, s, "save "+missing, "save: "+missing+" cannot be written: no such file or directory")
	mustFail(t, s, "save "+dir, "save: "+dir+" is not a regular file; give another name")
	mustFail(t, s, "save! "+dir, "save!: "+dir+" is not a regular file; give another name")
	mustFail(t, s, "save! /dev/null", "save!: /dev/null is not a regular file; give another name")
}

func TestASavedSessionOmitsFailedAndReadOnlyCommands(t *testing.T) {
	s := newSession(t, "cluster nodes=1 seed=7", "show cluster", "step", "step 2", "step", "expect tick >= 0", "help", "step", "note it's # done", "put 'a b' c")
	_, _ = s.Do("expect tick == 99")
	_, _ = s.Do("tick 5")
	want := "cluster nodes=1 seed=7 election=10 heartbeat=1 prevote=false checkquorum=false snapshot=20 catchup=5 delay=0 msgsize=1048576\n" +
		"step 4\nexpect tick >= 0\nstep\nnote it's # done\nput 'a b' c\n"
	if got := s.current.commands(); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

// The saved session has the steps before the panic.
func TestASessionCanBeSavedAfterAPanic(t *testing.T) {
	s := newWithLeader(t)
	from := s.Lab().Len()
	s.Watch(func(step int) error {
		if step == from+9 {
			panic("a bug")
		}
		return nil
	})
	func() {
		defer func() { _ = recover() }()
		_, _ = s.Do("run 100")
	}()
	text, err := s.Saved()
	if err != nil || !strings.Contains(text, "\nfirst 10 run 100\n") {
		t.Fatalf("%v\n%s", err, text)
	}
	path := filepath.Join(t.TempDir(), "a.raft")
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	again := newSession(t, "load "+path)
	if got, want := again.Lab().Len(), from+10; got != want {
		t.Errorf("the replay has %d steps, want %d", got, want)
	}
}

func TestNothingCanBeSavedBeforeTheFirstCommand(t *testing.T) {
	if text, err := New("").Saved(); err == nil {
		t.Errorf("Saved returns %q, want an error", text)
	}
}

func TestSaveAndLoadKnowTheHomeDirectory(t *testing.T) {
	home := t.TempDir()
	t.Setenv("HOME", home)
	t.Setenv("USERPROFILE", home)
	s := New("")
	defer s.Close()
	for _, line := range []string{"settle", "save ~/a.raft", "save! ~/a.raft", "load ~/a.raft"} {
		if _, err := s.Do(line); err != nil {
			t.Fatal(err)
		}
	}
	if _, err := os.Stat(filepath.Join(home, "a.raft")); err != nil {
		t.Error(err)
	}
	mustFail(t, s, "save ~", "save: "+home+" is not a regular file; give another name")
	if _, err := s.Do("save ~/folder/"); err == nil {
		t.Error("the name of a folder has become a file")
	}
	if path := ForGuest(Limits{}).files.WithHome("~/a.raft"); path != "~/a.raft" {
		t.Errorf("a guest gets the path %s", path)
	}
}
