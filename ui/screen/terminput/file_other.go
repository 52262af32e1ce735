//go:build !unix

package terminput

// On Windows, Bubble Tea reads whole events from the console, and would take a reply for keys.
const readsFiles = false

func hasInput(File) bool { return false }

func wrap(f File, _ Options) File { return f }
