//go:build !unix

package host

import "os/exec"

// Supported reports whether programs can run on this system.
const Supported = false

func useProcessGroup(*exec.Cmd) {}
