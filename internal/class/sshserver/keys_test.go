package sshserver

import (
	"context"
	"encoding/base64"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"golang.org/x/crypto/ssh"
	"golang.org/x/text/encoding/unicode"
)

func keyLine(key ssh.Signer) string {
	return strings.TrimSpace(string(ssh.MarshalAuthorizedKey(key.PublicKey())))
}

func exported(key ssh.Signer) string {
	data := base64.StdEncoding.EncodeToString(key.PublicKey().Marshal())
	return exportBegin + "\nComment: \"the laptop \\\nof Anna\"\n" + data[:64] + "\n" + data[64:] + "\n" + exportEnd
}

func writeKeys(t *testing.T, path, text string) string {
	t.Helper()
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

func logsIn(s *Server, key ssh.Signer) bool {
	conn, err := ssh.Dial("tcp", s.Addr().String(), &ssh.ClientConfig{HostKeyCallback: ssh.InsecureIgnoreHostKey(), Auth: []ssh.AuthMethod{ssh.PublicKeys(key)}})
	return err == nil && conn.Close() == nil
}

func TestKeysAreReadAsTeachersCollectThem(t *testing.T) {
	t.Parallel()
	anna, ben, stranger := newKey(t), newKey(t), newKey(t)
	a, b := keyLine(anna), keyLine(ben)
	wide, _ := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(a + "\r\n" + b)
	for name, text := range map[string]string{
		"byte order marks":     "\ufeff" + a + "\r\n\ufeff" + b + "\r\n",
		"UTF-16":               wide,
		"indented comment":     "  # " + keyLine(stranger) + "\n" + a + " Anna Li\n\t" + b,
		"exported key":         exported(anna) + "\n" + b,
		"blanks of a web page": strings.ReplaceAll(a+" anna\n"+b, " ", "\u00a0"),
		"options that hold":    "no-port-forwarding,no-X11-forwarding " + a + "\n" + b,
	} {
		s := serve(t, Options{AuthorizedKeys: writeKeys(t, filepath.Join(t.TempDir(), "keys"), text)})
		if got := [3]bool{logsIn(s, anna), logsIn(s, ben), logsIn(s, stranger)}; got != [3]bool{true, true, false} {
			t.Errorf("%s: the two students and a stranger log in: %v", name, got)
		}
	}
}

func TestABadLineOfKeysIsNamedAtTheStart(t *testing.T) {
	t.Parallel()
	anna, ben := newKey(t), newKey(t)
	a, b := keyLine(anna), keyLine(ben)
	certificate := &ssh.Certificate{Key: anna.PublicKey(), CertType: ssh.UserCert, ValidPrincipals: []string{"anna"}}
	if err := certificate.SignCert(strings.NewReader(strings.Repeat("n", 32)), ben); err != nil {
		t.Fatal(err)
	}
	for bad, want := range map[string]string{
		a[:50] + "\n" + a[50:]:        "the key is incomplete",
		"Anna Li":                     "the line is no public key",
		"anna " + a:                   `"anna" before the key`,
		`from="10.0.0.1" ` + a:        `"from" before the key`,
		`expiry-time="20200101" ` + a: `"expiry-time" before the key`,
		"cert-authority " + a:         `"cert-authority" before the key`,
		a + " anna@laptop" + b:        "the line has two keys",
		exportBegin + "\nAAAA":        "the exported key has no end",

		exportBegin + "\nAAAA\n" + exportEnd:                                           "the exported key is damaged",
		"-----BEGIN OPENSSH PRIVATE KEY-----\nAAAA\n-----END OPENSSH PRIVATE KEY-----": "this is a private key",
		string(ssh.MarshalAuthorizedKey(certificate)):                                  "this is a certificate",
	} {
		dir := t.TempDir()
		path := writeKeys(t, filepath.Join(dir, "keys"), "# class\n"+bad+"\n"+b+"\n")
		_, err := New(Options{Address: "127.0.0.1:0", HostKey: filepath.Join(dir, "host"), AuthorizedKeys: path})
		if got := fmt.Sprint(err); !strings.HasPrefix(got, path+":2: "+want) || strings.Contains(got, "\n") {
			t.Errorf("%q: the error is %q, want one line with %q", bad, got, want)
		}
	}
	if _, err := openKeys(writeKeys(t, filepath.Join(t.TempDir(), "keys"), "# nobody\n"), nil); !strings.Contains(fmt.Sprint(err), "has no key") {
		t.Errorf("a file without a key has the error %v", err)
	}
}

func TestKeysCanChangeDuringTheClass(t *testing.T) {
	t.Parallel()
	anna, ben, late := newKey(t), newKey(t), newKey(t)
	path := writeKeys(t, filepath.Join(t.TempDir(), "keys"), keyLine(anna))
	s := serve(t, Options{AuthorizedKeys: path})
	writeKeys(t, path, `from="10.0.0.1" `+keyLine(ben)+"\nLate Comer\n"+keyLine(late))
	if got := [3]bool{logsIn(s, anna), logsIn(s, ben), logsIn(s, late)}; got != [3]bool{false, false, true} {
		t.Errorf("a removed key, one with from= and a new one log in: %v", got)
	}
}

func TestARemovedKeyDoesNotLogInIfTheFileIsDamaged(t *testing.T) {
	t.Parallel()
	removed, kept := newKey(t), newKey(t)
	wide, _ := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(keyLine(newKey(t)) + "\r\n")
	for name, test := range map[string]struct {
		text, warning string
		keptLogsIn    bool
	}{
		"a line in UTF-16":     {keyLine(kept) + "\n" + wide, "keys:2: the line is UTF-16", true},
		"a key after UTF-16":   {"# class\n" + wide + keyLine(kept), "keys:2: the line is UTF-16", true},
		"a bad line":           {"Anna\n" + keyLine(kept), "keys:1: the line is no public key", true},
		"a formatted document": {`{\rtf1 keys}`, "save it as plain text; nobody can log in", false},
		"no key":               {"\n", "has no key", false},
		"no file":              {"", "nobody can log in", false},
	} {
		both := keyLine(removed) + "\n" + keyLine(kept)
		path := writeKeys(t, filepath.Join(t.TempDir(), "keys"), both)
		s := serve(t, Options{AuthorizedKeys: path})
		if writeKeys(t, path, test.text); test.text == "" {
			_ = os.Remove(path)
		}
		if got := [2]bool{logsIn(s, removed), logsIn(s, kept)}; got != [2]bool{false, test.keptLogsIn} {
			t.Errorf("%s: the removed and the kept key log in: %v", name, got)
		}
		expectWarning(t, s, test.warning)
		if writeKeys(t, path, both); !logsIn(s, removed) {
			t.Errorf("%s: the key does not log in after the file is corrected", name)
		}
	}
}

func TestTheTeacherIsWarnedBeforeAnybodyLogsIn(t *testing.T) {
	t.Parallel()
	path := writeKeys(t, filepath.Join(t.TempDir(), "keys"), keyLine(newKey(t)))
	s := serve(t, Options{AuthorizedKeys: path})
	if err := os.Remove(path); err != nil {
		t.Fatal(err)
	}
	expectWarning(t, s, "nobody can log in")
}

func expectWarning(t *testing.T, s *Server, want string) {
	t.Helper()
	ctx, stop := context.WithTimeout(t.Context(), waitLimit)
	defer stop()
	got := ""
	for warning := range s.Hall.Warnings(ctx) {
		got = warning.String()
		break
	}
	if !strings.Contains(got, want) {
		t.Errorf("the warning is %q, want %q", got, want)
	}
}

func TestTheCommentOfAKeyIsItsName(t *testing.T) {
	key := newKey(t)
	for text, want := range map[string]string{keyLine(key): "", keyLine(key) + " 李 明": "李 明", exported(key): "the laptop of Anna"} {
		if keys, err := parseKeys("keys", text); err != nil || keys[0].name != want {
			t.Errorf("%q gives %v (%v), want the name %q", text, keys, err, want)
		}
	}
}
