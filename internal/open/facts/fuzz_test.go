package facts

import (
	"strings"
	"testing"
)

// FuzzMask checks that a secret is hidden, whatever text is around it.
func FuzzMask(f *testing.F) {
	f.Add("etcd --name a", "--debug")
	f.Add(`{"msg":"dial`, `failed","token":"x"}`)
	f.Fuzz(func(t *testing.T, before, after string) {
		const secret = "s3cr3t"
		for _, form := range []string{" https://root:_@host ", " --initial-cluster-token=_ ", " password=_ "} {
			masked := Mask(before + strings.Replace(form, "_", secret, 1) + after)
			if strings.Count(masked, secret) > strings.Count(before+" "+after, secret) {
				t.Errorf("%q has the secret", masked)
			}
		}
	})
}
