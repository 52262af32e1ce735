package sshserver

import (
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"

	"raftviz/internal/class"
	"raftviz/internal/class/classfile"
)

// This file lets a class survive its server.

// Keep makes the server save its class in a folder below dir. Call it before Serve.
//
// A class is the same as a saved one if it has the same name, address, file of keys and folder for hand-ins, or if it has only
// got such a folder. resumes then decides whether it goes on, with its code and its places. An error of resumes leaves
// the saved class as it is.
func (s *Server) Keep(dir, name string, resumes func(class.SavedClass) (bool, error)) (err error) {
	if s.keys != nil {
		for _, key := range s.keys.current() {
			s.Hall.ExpectKey(owner{key: string(key.Marshal())}.String(), s.keys.guestKey(key))
		}
	}
	start := class.Start{Lesson: name, Address: s.Addr().String(), Keys: absolute(s.AuthorizedKeys), HandIn: absolute(s.HandIn)}
	if err := adoptClass(dir, start); err != nil {
		return err
	}
	s.Hall.Start = start
	code, err := s.Hall.Keep(nameFolder(dir, start), s.Code, resumes)
	if err == nil {
		s.Code, s.isKept = code, true
	}
	return err
}

// adoptClass moves a class that has had no folder for hand-ins to the start with one, unless that has students of its own.
func adoptClass(dir string, start class.Start) error {
	to := classfile.Folder(nameFolder(dir, start))
	start.HandIn = ""
	from := classfile.Folder(nameFolder(dir, start))
	if from == to || !from.Class().Exists() || to.Places() != nil {
		return nil
	}
	if to.Class().Exists() {
		if _, err := to.SetAside(); err != nil {
			return err
		}
	}
	return os.Rename(string(from), string(to))
}

// nameFolder returns the path of a class's folder. The address also keeps two servers that run at the same time apart.
func nameFolder(dir string, s class.Start) string {
	return filepath.Join(dir, fmt.Sprintf("%.8x", sha256.Sum256(fmt.Appendf(nil, "%q", []string{s.Lesson, s.Address, s.Keys, s.HandIn}))))
}

// absolute returns the absolute form of a path, and "" for "".
func absolute(path string) string {
	if abs, err := filepath.Abs(path); err == nil && path != "" {
		return abs
	}
	return path
}

// String returns the name under which the hall saves the place. No key has the name of a code.
func (o owner) String() string { return fmt.Sprintf("key %x, code %s", o.key, o.code) }
