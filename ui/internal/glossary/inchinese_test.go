package glossary

import "testing"

func TestEachChineseWordNamesATerm(t *testing.T) {
	for word, name := range inChinese {
		if term, _ := Of(word); term.Name != name {
			t.Errorf("%s gives the term %q, want %q", word, term.Name, name)
		}
	}
}
