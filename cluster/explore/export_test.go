package explore

// Play runs lines on a new cluster until there is a finding, and returns nil if there is none.
// It skips lines that are not possible.
func Play(lines []string) (*Finding, error) { return goal{}.onRealFiles().play(lines) }
