package config_test

import (
	"reflect"
	"strings"
	"testing"

	. "raftviz/ui/config"
)

func TestOtherSpacesSeparateAsOrdinaryOnesDo(t *testing.T) {
	const text = " # it's a \"\"\"comment\nnodes = 5 \n \ntheme = \"\"\"light\"\"\" # x\n[ keys ] \n  step = [ '\"', \"'\", \"\\\"\", '\\', \"#\" ]\n tick = 'x'"
	want, err := Parse("config.toml", []byte(text), testActions)
	if err != nil || len(want.Keys["step"]) != 4 {
		t.Fatalf("got %+v, %v", want, err)
	}
	for _, space := range []string{"\u00a0", "\u202f", "\u3000"} {
		if got, err := Parse("config.toml", []byte(strings.ReplaceAll(text, " ", space)), testActions); err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("with %q, got %+v, %v, want %+v", space, got, err, want)
		}
	}
}

func TestASpaceInAStringStays(t *testing.T) {
	for _, value := range []string{`"_"`, `'_'`, `"""_"""`, "'''\n_'''", `["\"", "_"]`, `['\', '_']`, `[""""""", "_"]`, `['''''''_, '_']`} {
		text := strings.ReplaceAll("[keys]\nstep_=_"+value, "_", "\u00a0")
		got, err := Parse("config.toml", []byte(text), testActions)
		if keys := got.Keys["step"]; err != nil || keys[len(keys)-1] != "\u00a0" {
			t.Errorf("%s gives the keys %q, %v", value, keys, err)
		}
	}
}

func TestAMistakeAfterANoBreakSpaceHasItsLine(t *testing.T) {
	_, err := Parse("config.toml", []byte("ascii\u00a0= true\nnodes\u00a0= 10\n"), testActions)
	if err == nil || !strings.HasPrefix(err.Error(), "config.toml:2: nodes: 10") {
		t.Errorf("the error is %v", err)
	}
}

func TestACurlyQuoteIsNamed(t *testing.T) {
	for text, wantCurly := range map[string]bool{
		"theme = “light”":               true,
		"theme\u00a0= ‘light’":          true,
		"[keys]\nstep = [\"é\", “x”]\n": true,
		"theme = light # “x”":           false,
		"theme =":                       false,
		"theme = [\n":                   false,
	} {
		_, err := Parse("config.toml", []byte(text), testActions)
		if err == nil || strings.Contains(err.Error(), "this quote is curly") != wantCurly {
			t.Errorf("%q gives the error %v", text, err)
		}
	}
}
