//go:build !unix

package screen

func hasJobControl() bool { return false }
