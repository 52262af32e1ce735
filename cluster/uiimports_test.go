package cluster_test

import (
	"slices"
	"strings"
	"testing"
)

// A lower part of the screen names no higher one. Tests are exempt.
func TestThePartsOfTheScreenImportNoHigherPart(t *testing.T) {
	for _, rule := range []struct{ importers, banned []string }{
		{[]string{"ui/frame", "ui/internal/views/..."}, []string{"cluster", "cluster/session"}},
		{[]string{"ui/screen/viewer", "ui/screen/status"}, []string{"ui/screen", "ui/screen/keyaction", "ui/internal/dialog", "ui/internal/prompt"}},
		{[]string{"ui/screen/viewer"}, []string{"cluster/command"}},
	} {
		for _, importer := range rule.importers {
			for _, edge := range listPackages(t, "-f", `{{range .Imports}}{{$.ImportPath}},{{.}} {{end}}`, "raftviz/"+importer) {
				if from, to, _ := strings.Cut(edge, ","); slices.Contains(rule.banned, strings.TrimPrefix(to, "raftviz/")) {
					t.Errorf("%s imports %s", from, to)
				}
			}
		}
	}
}

func TestTheScreenImportsNoTool(t *testing.T) {
	for _, pkg := range listPackages(t, "-deps", "raftviz/ui/screen/...") {
		if strings.HasPrefix(pkg, "raftviz/ui/tools") {
			t.Errorf("the screen imports %s", pkg)
		}
	}
}
