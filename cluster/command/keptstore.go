package command

import (
	"strconv"

	"raftviz/cluster/internal/pin"
	"raftviz/cluster/say"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
)

// This file has the argument applied= of "restart".

// ofStore stands for the index of the store.
const ofStore = "store"

// anAppliedIndex is ofStore or a number, as a text. It is "" if it is left out.
var anAppliedIndex = oneWord(say.New("%s, or 0-%d", ofStore, setting.MaxEntries), "",
	func(word string) (string, error) {
		if word == ofStore {
			return word, nil
		}
		index, err := readNumber(word, 0, setting.MaxEntries)
		if err != nil {
			return "", say.Errorf("is no index; %s or 0-%d is allowed", ofStore, setting.MaxEntries)
		}
		return strconv.Itoa(index), nil
	},
	func(word string) string { return word },
).withCandidates(func(*view.View) []string { return []string{ofStore, "0"} })

// keepsStore reports whether a command has the argument.
func keepsStore(a Args) bool {
	word, _ := a["applied"].(string)
	return word != ""
}

// configApplied returns the number in the argument, nil for ofStore.
func configApplied(a Args) *uint64 {
	if index, err := strconv.ParseUint(a.Text("applied"), 10, 64); err == nil {
		return &index
	}
	return nil
}

// equivalentsOfRestart names the faults whose effects a wrong Config.Applied can have: it loses committed data, or stops the node.
func equivalentsOfRestart(a Args) string {
	if keepsStore(a) {
		return "wipe restart-alone stop"
	}
	return ""
}

// restartDiffers reports whether a release let a removed node run on after this restart, or kept an unused snapshot.
func restartDiffers(a Args, r pin.Release, _ bool) bool {
	return r == pin.Release13 && keepsStore(a) || r == pin.Release16 && a["alone"] == true
}

// restartApplied is the faultyForm of a restart with applied=. A goal that names it in "only" or "allow" admits each index.
const restartApplied = "restart-applied"

func isRestartApplied(word string) bool { return word == restartApplied }
