package program

import (
	_ "embed"

	"raftviz/cluster/disk"
)

// template is a program with an empty loop. Its comments describe the methods of Node.
//
//go:embed template.txt
var template string

// WriteTemplate writes a program with an empty loop into a new file.
func WriteTemplate(file string) error { return disk.CreateOutput(file, []byte(template)) }
