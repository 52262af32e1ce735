package main

import (
	"fmt"

	"raftviz/cluster/say"
	"raftviz/cluster/session"
)

// noStack is the step of a run without the flag --stack.
const noStack = -1

// printStack prints the stack of a step. raft.dlv has a breakpoint here, to pass the script's own commands "stack".
func printStack(on *session.Session, step int) error {
	output, err := on.Do(fmt.Sprint("stack ", step))
	if err == nil {
		_, err = fmt.Print("\n", say.English(output))
	}
	return err
}
