package clipboard

// The browser pastes by itself, and ui/screen/input_browser_js.go copies.
func readAll() (string, error) { return "", nil }
func writeAll(string) error    { return nil }
