package diagnose

import (
	"strings"
	"testing"
)

func TestAFailedLookupIsNotBlamedOnTheCertificate(t *testing.T) {
	const rejected = `a1 1 rejected connection | error=tls: "192.0.2.12" does not match any of DNSNames ["ash" "birch"]`
	for suffix, want := range map[string]string{
		" (lookup birch on 192.0.2.53:53: server misbehaving)": "the DNS lookup of birch failed",
		" (lookup birch: no such host)":                        "the DNS lookup of birch failed",
		" (lookup 12.2.0.192.in-addr.arpa.: no such host)":     "A DNS record is old",
		"": "A DNS record is old",
	} {
		if got := flat(Of(sketch(t, rejected+suffix))); !strings.Contains(got, want) || strings.Contains(got, "subjectAltName") {
			t.Errorf("%q: want %q, got\n%s", suffix, want, got)
		}
	}
}
