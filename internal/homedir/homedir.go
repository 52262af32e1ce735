// Package homedir expands the paths that users type where no shell does it.
package homedir

import (
	"os"
	"path/filepath"
	"strings"
)

// Expand replaces a ~ at the beginning of a path by the home directory.
func Expand(path string) string {
	if rest, ok := strings.CutPrefix(path, "~/"); ok {
		if home, err := os.UserHomeDir(); err == nil {
			return filepath.Join(home, rest)
		}
	}
	return path
}
