package sshserver

import (
	"cmp"
	"context"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"golang.org/x/crypto/ssh"

	"raftviz/internal/class"
)

// serveKept starts a server that keeps its class in dir. Without an address, it chooses a port.
func serveKept(t *testing.T, dir string, o Options, resumes bool) (s *Server, stop func()) {
	t.Helper()
	o.Address, o.HostKey = cmp.Or(o.Address, "127.0.0.1:0"), filepath.Join(dir, "key")
	s, err := New(o)
	if err == nil {
		err = s.Keep(filepath.Join(dir, "classes"), "", func(class.SavedClass) (bool, error) { return resumes, nil })
	}
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	var serving sync.WaitGroup
	serving.Go(func() { _ = s.Serve(ctx) })
	stop = func() { cancel(); serving.Wait() }
	t.Cleanup(stop)
	return s, stop
}

func openWith(t *testing.T, s *Server, user, code string) *client {
	t.Helper()
	conn, own, err := dial(s.Addr().String(), user, code)
	if err != nil {
		t.Fatal(err)
	}
	c, err := openOn(t, conn, own, nil)
	if err != nil {
		t.Fatal(err)
	}
	return c
}

func TestTheServerStartsAfterItsPrivateKeyIsDeleted(t *testing.T) {
	dir := t.TempDir()
	_, stop := serveKept(t, dir, Options{}, true)
	stop()
	if err := os.Remove(filepath.Join(dir, "key")); err != nil {
		t.Fatal(err)
	}
	s, _ := serveKept(t, dir, Options{}, true)
	openWith(t, s, "anna", "")
}

// The tests of this file are not parallel, so that no other test takes the port between two servers.

func TestAUserComesBackAfterARestartOrLearnsThatTheirPlaceIsGone(t *testing.T) {
	dir := t.TempDir()
	first, stop := serveKept(t, dir, Options{AsksCode: true}, false)
	anna := openWith(t, first, "anna", first.Code)
	anna.wait("Explore a cluster")
	anna.press("\x1b")
	anna.wait("for the first Ready")
	anna.press(":run 7\r:print tick + 4000\r")
	anna.wait("4007")
	until(t, "the running server has saved the command", func() bool {
		files, _ := filepath.Glob(filepath.Join(dir, "classes", "*", "place-*.json"))
		text, _ := os.ReadFile(files[0])
		return strings.Contains(string(text), "run 7")
	})
	stop()
	anna.wait("The server has ended.")

	same := Options{Address: first.Addr().String(), AsksCode: true}
	second, stop := serveKept(t, dir, same, true)
	if _, _, err := dial(same.Address, "abcdefg2", ""); err == nil || second.Code != first.Code {
		t.Errorf("another name gives %v; the code is %s, and was %s", err, second.Code, first.Code)
	}
	back := openWith(t, second, anna.own, "")
	back.wait("your work is restored")
	back.press(":print tick + 4000\r")
	back.wait("4007")
	stop()

	third, _ := serveKept(t, dir, same, false)
	if _, _, err := dial(same.Address, anna.own, first.Code); err == nil {
		t.Error("the codes of the old class open the new one")
	}
	openWith(t, third, anna.own, third.Code).wait("no longer leads to your earlier place.")
}

func TestARemovedKeyStaysRemovedInAResumedClass(t *testing.T) {
	dir := t.TempDir()
	keys, anna, ben := filepath.Join(dir, "class.pub"), newKey(t), newKey(t)
	allow := func(key ssh.Signer) {
		if err := os.WriteFile(keys, ssh.MarshalAuthorizedKey(key.PublicKey()), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	allow(anna)
	first, stop := serveKept(t, dir, Options{AuthorizedKeys: keys}, false)
	address := first.Addr().String()
	logIn := func(key ssh.Signer) (*client, error) {
		conn, err := ssh.Dial("tcp", address, &ssh.ClientConfig{User: "x", Auth: []ssh.AuthMethod{ssh.PublicKeys(key)}, HostKeyCallback: ssh.InsecureIgnoreHostKey()})
		if err != nil {
			return nil, err
		}
		return openOn(t, conn, "", nil)
	}
	c, err := logIn(anna)
	if err != nil {
		t.Fatal(err)
	}
	c.wait("Explore a cluster")
	c.press(":run 7\r:print tick + 4000\r")
	c.wait("4007")
	stop()

	allow(ben)
	serveKept(t, dir, Options{Address: address, AuthorizedKeys: keys}, true)
	if _, err := logIn(anna); err == nil {
		t.Error("the removed key comes in")
	}
	allow(anna)
	if c, err = logIn(anna); err != nil {
		t.Fatal(err)
	}
	c.wait("your work is restored")
}

func TestTheBannerSaysHowToReleaseTheTopRow(t *testing.T) {
	s, _ := serveKept(t, t.TempDir(), Options{}, false)
	banner := ""
	conn, err := ssh.Dial("tcp", s.Addr().String(), &ssh.ClientConfig{
		User: "anna", HostKeyCallback: ssh.InsecureIgnoreHostKey(),
		BannerCallback: func(text string) error { banner = text; return nil },
	})
	if err != nil {
		t.Fatal(err)
	}
	if _ = conn.Close(); !strings.Contains(banner, "type: reset") {
		t.Errorf("the banner is %q", banner)
	}
}

func TestANameWithoutADigitIsNoCodeOfAPlace(t *testing.T) {
	if isOwnCode("benjamin") || !isOwnCode(newOwnCode()) {
		t.Error("a name and a code are mixed up")
	}
}

// The script record-class has made this class.
func TestReleasedClassIsFoundAndLetsItsStudentsIn(t *testing.T) {
	folders, _ := filepath.Glob("../../../cmd/raftviz/testdata/released/*/saved-class/course/classes/*")
	if len(folders) == 0 {
		t.Fatal("no class is recorded")
	}
	for _, folder := range folders {
		read := func(name string) []string {
			text, _ := os.ReadFile(filepath.Join(folder, "..", "..", name))
			return strings.Split(string(text), "\n")
		}
		if a := read("arguments.txt"); nameFolder("", class.Start{Lesson: a[0], Address: a[1], HandIn: a[2]}) != filepath.Base(folder) {
			t.Errorf("the same command does not find %s", folder)
		}
		dir := t.TempDir()
		first, stop := serveKept(t, dir, Options{}, false)
		stop()
		address := first.Addr().String()
		own := nameFolder(filepath.Join(dir, "classes"), class.Start{Address: address})
		if err := cmp.Or(os.RemoveAll(own), os.CopyFS(own, os.DirFS(folder))); err != nil {
			t.Fatal(err)
		}
		s, _ := serveKept(t, dir, Options{Address: address, AsksCode: true}, true)
		if code := read("code.txt")[0]; s.Code != code {
			t.Errorf("the code is %s, want %s", s.Code, code)
		}
		openWith(t, s, read("dora.txt")[0], "").wait("your work is restored")
	}
}
