//go:build !unix

package procgroup

import (
	"errors"
	"os/exec"
)

// Supported reports whether programs can run on this system.
const Supported = false

// Group is not used on this system.
type Group struct{}

func Start(*exec.Cmd) (*Group, error) { return nil, errors.ErrUnsupported }

func (*Group) End(*exec.Cmd) {}
