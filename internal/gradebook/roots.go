package gradebook

import (
	"path/filepath"
	"slices"

	"raftviz/cluster/say"
)

// findRoots returns the files with Root set to the folder that contains all students. That can be below the given folder,
// as in an unpacked archive, or above it. One path does not show this: compare "cs101/anna" with "anna/first". As soon as
// two students have a folder below the given one, no file in these folders changes the result.
func (r roster) findRoots(files []File) []File {
	given := map[string][]File{}
	for _, f := range files {
		given[f.Root] = append(given[f.Root], f)
	}
	wrappers := map[string][]string{}
	for root, inside := range given {
		wrappers[root] = r.wrappersOf(inside)
	}
	isOfOneStudent := r.studentsFolders(given)
	return say.Each(files, func(f File) File {
		if isOfOneStudent[f.Root] {
			f.Root = filepath.Dir(filepath.Clean(f.Root))
			return f
		}
		return f.below(wrappers[f.Root])
	})
}

// wrappersOf returns the names of the folders around all students of one given folder, the outermost first.
func (r roster) wrappersOf(files []File) (wrappers []string) {
	var paths [][]string
	for _, f := range files {
		folders, stem := f.split()
		folders = slices.DeleteFunc(folders, isContent)
		if namesSomebody := len(folders) > 0 || f.Student != "" || !isContent(stem); namesSomebody {
			paths = append(paths, folders)
		}
	}
	for depth := 0; ; depth++ {
		outer, allHaveOuter := foldersAt(paths, depth)
		inner, allHaveInner := foldersAt(paths, depth+1)
		isShared := allHaveOuter && len(outer) == 1
		containsStudents := allHaveInner || len(inner) > 1
		if !isShared || !containsStudents || r.ownerOf(outer[0]) != "" {
			return wrappers
		}
		wrappers = append(wrappers, outer[0])
	}
}

// foldersAt returns the different folders that some paths have at a depth, and whether each path has one.
func foldersAt(paths [][]string, depth int) (folders []string, allHaveOne bool) {
	for _, path := range paths {
		if depth < len(path) {
			folders = append(folders, path[depth])
		}
	}
	return distinct(folders), len(folders) == len(paths)
}

// below returns the file with its Root moved down into these folders, as far as its path has them.
func (f File) below(wrappers []string) File {
	for _, wrapper := range wrappers {
		folders, _ := f.split()
		end := slices.Index(folders, wrapper) + 1
		f.Root = filepath.Join(f.Root, filepath.Join(f.folders()[:end]...))
	}
	return f
}

// studentsFolders returns the given folders that only their own names tell apart: "anna/votes.raft" and "bob/votes.raft".
func (r roster) studentsFolders(given map[string][]File) map[string]bool {
	rootsOf := map[author][]string{}
	for root, files := range given {
		authors := slices.Compact(say.Each(files, r.authorOf))
		hasOneFileName := len(authors) == 1 && authors[0].source == fromFile
		if hasOneFileName && isPersonsFolder(folderName(filepath.Base(root))) {
			rootsOf[authors[0]] = append(rootsOf[authors[0]], root)
		}
	}
	found := map[string]bool{}
	for _, roots := range rootsOf {
		for _, root := range roots {
			found[root] = len(roots) > 1
		}
	}
	return found
}
