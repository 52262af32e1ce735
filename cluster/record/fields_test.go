package record_test

import (
	"testing"

	. "raftviz/cluster/record"
)

func TestFieldsKeepTheBracketsOfTexts(t *testing.T) {
	got := map[string]string{}
	for _, f := range Fields(struct {
		Data string `json:"data"`
		List []int  `json:"list"`
	}{"put x=[1]", []int{1, 2}}) {
		got[f.Name] = f.Value
	}
	if got["data"] != "put x=[1]" || got["list"] != "1 2" {
		t.Errorf("the fields are %q", got)
	}
}
