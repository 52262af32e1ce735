package upstream

import "testing"

// A member gets its ports before it listens on them, so the system still calls them free.
func TestNoPortIsReturnedTwice(t *testing.T) {
	seen := map[int]bool{}
	for range 500 {
		ports, err := freePorts(2)
		if err != nil {
			t.Fatal(err)
		}
		for _, port := range ports {
			if seen[port] {
				t.Fatalf("port %d was returned before", port)
			}
			seen[port] = true
		}
	}
}
