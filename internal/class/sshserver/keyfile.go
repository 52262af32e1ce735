package sshserver

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"sync"
	"time"

	"charm.land/ssh"
	gossh "golang.org/x/crypto/ssh"

	"raftviz/cluster/say"
	"raftviz/cluster/script"
	"raftviz/internal/class"
)

// keyCheckTime is the time between two looks at the file while nobody logs in.
const keyCheckTime = time.Second

// keyFile is the file with the public keys of the users. It is safe for concurrent use.
type keyFile struct {
	path string
	// isPipe is set if the file can be read only once.
	isPipe bool
	// warn gets each new problem of the file, and nil when it is solved.
	warn func(*say.Text)

	mu sync.Mutex
	// text is the content of the file at the last look, and keys and badLines are what it has.
	text     string
	keys     []*namedKey
	badLines error
	// problem is the result of the last load.
	problem error
}

// openKeys reads a file of keys. The error has a line FILE:LINE: MESSAGE for each bad line.
func openKeys(path string, warn func(*say.Text)) (*keyFile, error) {
	info, err := os.Stat(path) // reading it says what is wrong
	f := &keyFile{path: path, isPipe: err == nil && !info.Mode().IsRegular(), warn: warn}
	return f, f.load()
}

// ReadKeys returns the keys in a file for Options.AuthorizedKeys, each with the name on its line. It refuses the same
// files as New.
func ReadKeys(path string) ([]class.GuestKey, error) {
	f, err := openKeys(path, nil)
	if err != nil {
		return nil, err
	}
	return say.Each(f.keys, func(k *namedKey) class.GuestKey {
		return class.GuestKey{Fingerprint: gossh.FingerprintSHA256(k), Name: func() string { return k.name }}
	}), nil
}

// load sets the keys to those that the file has now. If it has bad lines, the keys of the others count.
func (f *keyFile) load() error {
	_, text, unreadable := script.ReadAs(f.path, nil, say.Word("a file of keys"), maxKeyFileBytes)
	if unreadable != nil {
		text = f.rawText() // one line in another encoding must not lock the others out
	}
	if text != f.text {
		f.text = text
		f.keys, f.badLines = parseKeys(f.path, text)
	}
	switch {
	case len(f.keys) == 0 && unreadable != nil:
		return unreadable
	case len(f.keys) == 0 && f.badLines == nil:
		return say.Errorf("%s: has no key; write the public key of each user on a line of its own", f.path)
	}
	return f.badLines
}

// rawText returns the bytes of a regular file within the limit, and "" for another file.
func (f *keyFile) rawText() string {
	if info, err := os.Stat(f.path); err != nil || !info.Mode().IsRegular() || info.Size() > maxKeyFileBytes {
		return ""
	}
	data, _ := os.ReadFile(f.path) // the caller has the error
	return string(data)
}

// current reads the file again and returns its keys. It warns if the file has another problem than before.
func (f *keyFile) current() []*namedKey {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.isPipe {
		return f.keys
	}
	if problem := f.load(); fmt.Sprint(problem) != fmt.Sprint(f.problem) {
		f.problem = problem
		f.warn(f.warning())
	}
	return f.keys
}

// warning returns the first problem of the file with its effect, nil for none.
func (f *keyFile) warning() *say.Text {
	first := f.problem
	if line, ok := errors.AsType[*script.Error](first); ok {
		first = line
	}
	switch {
	case first == nil:
		return nil
	case len(f.keys) == 0:
		return say.New("%s; nobody can log in", say.OfError(first))
	}
	return say.New("%s; the keys on correct lines work", say.OfError(first))
}

// allows implements ssh.PublicKeyHandler. A student who comes late needs no restart of the server.
func (f *keyFile) allows(_ ssh.Context, key ssh.PublicKey) bool {
	return slices.ContainsFunc(f.current(), func(k *namedKey) bool { return ssh.KeysEqual(k, key) })
}

// guestKey returns a key that a user has proved. Its name follows the file.
func (f *keyFile) guestKey(key ssh.PublicKey) class.GuestKey {
	return class.GuestKey{Fingerprint: gossh.FingerprintSHA256(key), Name: func() string {
		f.mu.Lock()
		defer f.mu.Unlock()
		for _, k := range f.keys {
			if ssh.KeysEqual(k, key) {
				return k.name
			}
		}
		return ""
	}}
}

// watch reads the file until ctx ends, so that the teacher learns of a mistake before a student does.
func (f *keyFile) watch(ctx context.Context) {
	for {
		select {
		case <-time.After(keyCheckTime):
			f.current()
		case <-ctx.Done():
			return
		}
	}
}
