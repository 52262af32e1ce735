package command

import (
	"fmt"
	"os"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/say"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
)

func TestEverySettingIsComplete(t *testing.T) {
	for field := range reflect.TypeFor[setting.Settings]().Fields() {
		hasRow := slices.ContainsFunc(setting.Rows, func(r *setting.Row) bool { return r.Field == field.Name })
		if !hasRow && field.Name != "NoStrictCheck" && field.Name != "HasThresholds" { // no argument names these
			t.Errorf("Settings.%s needs a row in cluster/internal/setting/rows.go", field.Name)
		}
	}
	for _, r := range setting.Rows {
		switch {
		case r.Doc == "":
			t.Errorf("%s needs a Doc", r.Key)
		case r.Usage == "" && r.Default == nil:
			t.Errorf("%s needs a Usage", r.Key)
		case r.Since > view.Raft35 && r.Raft == "":
			t.Errorf("%s needs the name of its field in raft.Config", r.Key)
		case settingType(r) == seed && r.Key != "seed":
			t.Errorf("%s needs a Max", r.Key)
		}
	}
}

func TestASavedClusterHasOnlyTheReleasedSettings(t *testing.T) {
	const want = "cluster nodes=3 seed=1 election=10 heartbeat=1 prevote=false checkquorum=false snapshot=20 catchup=5 delay=0 msgsize=1048576"
	if got := Setup(setting.Defaults()).Full(); got != want {
		t.Errorf("a default has changed, or a new setting has no Usage:\n got %s\nwant %s", got, want)
	}
}

func TestHelpParserAndValidateFollowTheRangeOfASetting(t *testing.T) {
	for i, r := range setting.Rows {
		if r.Max == 0 {
			continue
		}
		if got, want := say.English(Find("cluster").Params[i].Allowed()), fmt.Sprintf("(%d-%d", r.Min, r.Max); !strings.Contains(got, want) {
			t.Errorf("the help of %s lacks %q: %s", r.Key, want, got)
		}
		for value, allowed := range map[int]bool{r.Min - 1: false, r.Min: true, r.Max: true, r.Max + 1: false} {
			if _, err := Parse(fmt.Sprintf("cluster %s=%d", r.Key, value)); (err == nil) != allowed {
				t.Errorf("%s=%d: the parser returns %v", r.Key, value, err)
			}
			s := setting.Defaults()
			s.Raft, s.Election = view.Versions{r.Since}, setting.MaxTicks
			r.Set(&s, value)
			isLeftOut := value == 0 && r.Default == nil
			if err := s.Validate(); (err == nil) != (allowed || isLeftOut) {
				t.Errorf("%s=%d: Validate returns %v", r.Key, value, err)
			}
		}
	}
}

func TestDocsOfVersionsMatchTheSettings(t *testing.T) {
	const path, heading = "../../docs/versions.md", "| raft | `cluster` | needs |\n|---|---|---|\n"
	want := heading
	for _, r := range setting.Rows {
		switch {
		case r.Since > view.Raft35:
			want += fmt.Sprintf("| %s | `%s` | %v on all nodes |\n", r.Raft, r.Key, r.Since)
		case r.Raft != "":
			want += fmt.Sprintf("| %s | `%s` | |\n", r.Raft, r.Key)
		}
	}
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	table := regexp.MustCompile(regexp.QuoteMeta(heading) + `(\|.*\n)*`)
	if *update {
		text = table.ReplaceAllLiteral(text, []byte(want))
		if err := os.WriteFile(path, text, 0o644); err != nil {
			t.Fatal(err)
		}
	}
	if string(table.Find(text)) != want {
		t.Errorf("the table in docs/versions.md differs from the settings; renew it with: %s", renew)
	}
}
