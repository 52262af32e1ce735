package clipboard

// The browser pastes by itself, and ui/screen/browser_js.go copies.
func readAll() (string, error) { return "", nil }
func writeAll(string) error    { return nil }
