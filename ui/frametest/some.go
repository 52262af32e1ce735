package frametest

import "testing"

// Some returns the items, and fails the test if there are none. A loop of checks over them then cannot pass by not running.
func Some[T any](t testing.TB, items []T) []T {
	t.Helper()
	if len(items) == 0 {
		t.Fatalf("there is no %T to check", items)
	}
	return items
}
