package view

import (
	"encoding/json"
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/kv"
)

func TestOnlyABriefPrinterCutsValues(t *testing.T) {
	for _, size := range []int{1, BriefBytes / 3, BriefBytes/3 + 1, 5000} {
		value := strings.Repeat("鍵", size)
		cut := value
		if len(value) > BriefBytes {
			cut = strings.Repeat("鍵", BriefBytes/3) + "…"
		}
		e := raftpb.Entry{Data: kv.Put{Key: value, Val: value}.Encode()}
		r := &Request{Kind: PutRequest, Key: value, Value: value, Found: true}
		for _, text := range []say.Sayer{SayEntry(&e), r, r.Answer(), Event{Kind: Delivered, subject: &Message{Entries: []raftpb.Entry{e}}}} {
			whole, brief := say.English(text), text.In(say.Printer{Brief: true})
			if strings.Count(whole, value) != 2 || brief != strings.ReplaceAll(whole, value, cut) {
				t.Errorf("%.100q is briefly %q", whole, brief)
			}
		}
		got, _ := json.Marshal([]any{SayData(&e), r.Answer()})
		want, _ := json.Marshal([]any{say.New("%s", kv.Describe(e.Data)), say.New("%s=%s", value, value)})
		if string(got) != string(want) {
			t.Errorf("a checksum covers %.100s, want %.100s", got, want)
		}
	}
}
