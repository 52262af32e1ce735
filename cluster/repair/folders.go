package repair

import (
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file has the steps that copy and move the files of a member, also those in a --wal-dir.

const (
	memberDir = `"${DATA_DIR:?}/member"`
	walDir    = `"${WAL_DIR:?}"`
	newBackup = `copy=$(mktemp -d "${BACKUP:?}/etcd.XXXXXX")`
)

// HasSeparateWAL reports whether the WAL of any member was opened outside its data directory.
func HasSeparateWAL(sources []Source) bool {
	return slices.ContainsFunc(sources, func(s Source) bool { return s.Files != nil && s.Files.SeparateWAL })
}

// forWALDir returns a command if the cluster uses --wal-dir, and otherwise "".
func (w *writer) forWALDir(command string) string {
	if HasSeparateWAL(w.r.Sources) {
		return command
	}
	return ""
}

// copy gives the copy its name only when it is complete. The copy always has the WAL in member/wal.
func (w *writer) copy(id view.NodeID) {
	copyWAL := w.forWALDir("cp -a " + walDir + `/. "$copy/partial/wal"`)
	w.step(id, say.New("copy the files"), `ls -l "${copy:?}"/member/*`,
		both(newBackup, "cp -a "+memberDir+` "$copy/partial"`, copyWAL, `mv "$copy/partial" "$copy/member"`))
}

func (w *writer) wipe(id view.NodeID) {
	if w.empty[w.host(id)] {
		return
	}
	move := "{ test ! -e " + memberDir + ` || mv "$DATA_DIR/member" "$copy"; }`
	moveWAL := w.forWALDir("{ test ! -e " + walDir + ` || mv "$WAL_DIR" "$copy/wal"; }`)
	w.step(id, say.New("move old files away, if there are any"), both(succeeded, "test ! -e "+memberDir),
		both("${STOP:?}", isStopped, newBackup, move, moveWAL), keepResult)
	w.empty[w.host(id)] = true
}

func (w *writer) restore(a *Action) {
	w.wipe(a.Member)
	from := w.backup(a)
	check := "diff -r " + from + " " + memberDir
	if HasSeparateWAL(w.r.Sources) {
		check = both("diff -r "+from+"/snap "+memberDir+"/snap", "diff -r "+from+"/wal "+walDir)
	}
	moveWAL := w.forWALDir("{ test -e " + walDir + ` || mv "$DATA_DIR/member/wal" "$WAL_DIR"; }`)
	w.step(a.Member, say.New("restore the files of %s", a.Dir), check, both("cp -a "+from+" "+memberDir, moveWAL))
}
