package sshserver

import (
	"crypto/sha256"
	"fmt"
	"path/filepath"

	"raftviz/internal/class"
)

// This file lets a class survive its server.

// Keep makes the server save its class in a folder below dir. Call it before Serve.
//
// A class is the same as a saved one if it has the same name, address, file of keys and folder for hand-ins. resumes then
// decides whether it goes on, with its code and its places. An error of resumes leaves the saved class as it is.
func (s *Server) Keep(dir, name string, resumes func(class.SavedClass) (bool, error)) (err error) {
	if s.keys != nil {
		for _, key := range s.keys.current() {
			s.Hall.ExpectKey(owner{key: string(key.Marshal())}.String(), s.keys.guestKey(key))
		}
	}
	folder := nameFolder(name, s.Addr().String(), absolute(s.AuthorizedKeys), absolute(s.HandIn))
	code, err := s.Hall.Keep(filepath.Join(dir, folder), s.Code, resumes)
	if err == nil {
		s.Code, s.isKept = code, true
	}
	return err
}

// nameFolder returns the name of a class's folder. The address also keeps two servers that run at the same time apart.
func nameFolder(name, address, keys, handIn string) string {
	return fmt.Sprintf("%.8x", sha256.Sum256(fmt.Appendf(nil, "%q", []string{name, address, keys, handIn})))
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
