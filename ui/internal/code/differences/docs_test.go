package differences

import (
	"cmp"
	"flag"
	"fmt"
	"os"
	"strings"
	"testing"

	"raftviz/ui/lang"
)

var update = flag.Bool("update", false, "write the tables in the manual again")

const (
	renew     = "go test ./ui/internal/code/differences -run TestDocs -update"
	tableMark = "<!-- This table is generated: " + renew + " -->\n\n"
)

var chineseNames = map[string]string{
	"no leader":                       "没有 leader",
	"replayed removal":                "重放移除条目",
	"message to a removed member":     "发给已移除成员的消息",
	"kept store":                      "保留的 kvstore",
	"snapshot in a MsgSnap":           "MsgSnap 中的快照",
	"fsync after a received snapshot": "收到快照后的 fsync",
	"compaction":                      "压缩",
	"loop without Advance":            "没有 Advance 的循环",
	"loop without Append":             "没有 Append 的循环",
	"snapshot before publish":         "publish 之前的快照",
	"timeout of a pre-candidate":      "pre-candidate 的超时",
	"stale entries at a restart":      "重启时的过期条目",
	"second bootstrap":                "再次初始化",
}

func TestDocsHaveTheTable(t *testing.T) {
	for _, page := range []struct {
		file, head string
		// A row of the program without is in that program's table.
		of, without Program
		in          lang.Language
		names       map[string]string
	}{
		{"differences.md", "| what | the small node | the lab |", SmallNode, 0, lang.English, nil},
		{"differences.md", "| what | raftexample | the lab |", Raftexample, SmallNode, lang.English, nil},
		{"differences.zh.md", "| 项目 | raftexample | 实验环境 |", Raftexample, 0, lang.Chinese, chineseNames},
	} {
		want := "\n|---|---|---|"
		for _, r := range table {
			if r.of&page.of != 0 && r.of&page.without == 0 {
				want += fmt.Sprintf("\n| %s | %s | %s |", cmp.Or(page.names[r.name], r.name), page.in.Say(r.code), page.in.Say(r.lab))
			}
		}
		file := "../../../../docs/dev/" + page.file
		before, rest, found := strings.Cut(string(must(os.ReadFile(file))), tableMark+page.head)
		switch got, after, _ := strings.Cut(rest, "\n\n"); {
		case found && *update:
			write(t, file, before+tableMark+page.head+want+"\n\n"+after)
		case got != want:
			t.Errorf("%s lacks the table %q; renew it with: %s", page.file, page.head, renew)
		}
	}
}
