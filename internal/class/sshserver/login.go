package sshserver

import (
	"errors"
	"fmt"
	"strings"

	"charm.land/ssh"
	gossh "golang.org/x/crypto/ssh"
)

// This file decides who may come in.

// The numbers of letters in the code of the class, and in the code with which a user comes back.
const (
	classCodeLen = 6
	ownCodeLen   = 8
)

// owner identifies the user of a place. With Options.AuthorizedKeys only key is set, else only code.
type owner struct {
	// key is the public key that the user has proved.
	key string
	// code is the secret name with which the user comes back.
	code string
}

func ownerOf(on ssh.Session) owner {
	if key := on.PublicKey(); key != nil {
		return owner{key: string(key.Marshal())}
	}
	return owner{code: loginOf(on.Context()).code}
}

// welcome returns what the user's terminal shows before the screen opens. It stays there when the connection breaks.
// The library calls it once for a connection, before any check, so it also finds out whether the user comes back.
func (s *Server) welcome(ctx ssh.Context) string {
	l := loginOf(ctx)
	s.lobby.greeted(l)
	if s.AuthorizedKeys != "" {
		return ""
	}
	name := ctx.User()
	if isOwnCode(name) && s.lobby.guess(l, func() bool { return s.has(name) }) {
		l.code, l.returns = name, true
		return ""
	}
	l.code, l.isGone = newOwnCode(), isOwnCode(name)
	text := fmt.Sprintf("raftviz: if the connection breaks, this brings you back to your place:\n    %s\n", command(ctx.LocalAddr(), l.code))
	text += resetNote
	if s.Hall.AwaitsReturns() {
		text = resumedNote + text
	}
	if l.isGone {
		return "raftviz: this command no longer leads to your earlier place, and you get a new one.\n" + text
	}
	return text
}

// resetNote says how to release the top row, which the screen pins. A server that has died cannot do that.
const resetNote = "If the top row of your terminal then no longer scrolls, type: reset\n"

// resumedNote tells a user who gets a new place in a resumed class how to reach their old one.
const resumedNote = `raftviz: this class was resumed, and this command gives you a new, empty place.
If you had a place, use the ssh command from the top row of your old screen, or ask your teacher to give it back.
`

// newOwnCode returns the code of a new place.
func newOwnCode() string {
	for {
		if code := newCode(ownCodeLen); isOwnCode(code) {
			return code
		}
	}
}

// isOwnCode reports whether a user name can be the code of a place. A code has a digit, so that benjamin is none.
func isOwnCode(name string) bool {
	return isCode(name, ownCodeLen) && strings.ContainsAny(name, "23456789")
}

// has reports whether a place has this code.
func (s *Server) has(code string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	user := owner{code: code}
	return s.places[user] != nil || s.Hall.HasPlace(user.String())
}

// config lets users come in without a question if they come back with their own code, or if the class has no code.
// With keys, nobody comes in this way.
func (s *Server) config(ctx ssh.Context) *gossh.ServerConfig {
	return &gossh.ServerConfig{
		NoClientAuth: s.AuthorizedKeys == "",
		NoClientAuthCallback: func(gossh.ConnMetadata) (*gossh.Permissions, error) {
			if s.Code == "" || loginOf(ctx).returns {
				return &gossh.Permissions{}, nil
			}
			return nil, errors.New("a code is needed")
		},
	}
}

// askCode asks the user for the code of the class.
func (s *Server) askCode(ctx ssh.Context, ask gossh.KeyboardInteractiveChallenge) bool {
	answers, err := ask("", "", []string{"code of the class: "}, []bool{true})
	return err == nil && len(answers) == 1 && s.lobby.guess(loginOf(ctx), func() bool { return sameCode(answers[0], s.Code) })
}
