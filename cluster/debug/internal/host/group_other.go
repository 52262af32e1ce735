//go:build !unix

package host

import (
	"errors"
	"os/exec"
)

// Supported reports whether programs can run on this system.
const Supported = false

type group struct{}

func startGroup(*exec.Cmd) (*group, error) { return nil, errors.ErrUnsupported }

func (*group) end(*exec.Cmd) {}
