package upstream

import "time"

// Poll calls holds until it returns true or the timeout is over. It returns the last result.
func Poll(timeout time.Duration, holds func() bool) bool {
	for deadline := time.Now().Add(timeout); !holds(); time.Sleep(2 * time.Millisecond) {
		if time.Now().After(deadline) {
			return false
		}
	}
	return true
}
