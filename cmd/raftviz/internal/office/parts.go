package office

import (
	"cmp"
	"encoding/xml"
	"io"
	"io/fs"
	"net/url"
	"path"
	"strings"

	"raftviz/cluster/say"
)

// This file finds the parts of an XLSX file (ECMA-376, Open Packaging Conventions).

// parts are the files of a package.
type parts struct {
	files fs.FS
	// paths has the path of each file by partKey.
	paths map[string]string
}

func partsOf(files fs.FS) parts {
	p := parts{files, map[string]string{}}
	_ = fs.WalkDir(files, ".", func(name string, _ fs.DirEntry, _ error) error { // read reports a missing part
		p.paths[partKey(name)] = name
		return nil
	})
	return p
}

// partKey returns the same text for all names of a part. They are URIs, and their case does not matter.
func partKey(name string) string {
	if plain, err := url.PathUnescape(name); err == nil {
		name = plain
	}
	return strings.ToLower(name)
}

// read decodes the XML of a part.
func (p parts) read(name string, into any) error {
	file, err := p.files.Open(cmp.Or(p.paths[partKey(name)], name))
	if err != nil {
		return say.Errorf("it has no part %q", name)
	}
	defer file.Close()
	limited := &io.LimitedReader{R: file, N: maxPartBytes}
	if err = xml.NewDecoder(limited).Decode(into); limited.N == 0 {
		return errTooLarge
	}
	return err
}

// relations has the paths of the parts to which one part refers. byType has the first one for the last word of each type.
type relations struct{ byID, byType map[string]string }

// relationsOf returns the relations of a part, or those of the package for "".
func (p parts) relationsOf(source string) (relations, error) {
	var list struct {
		All []struct {
			ID           string `xml:"Id,attr"`
			Type, Target string `xml:",attr"`
		} `xml:"Relationship"`
	}
	folder, name := path.Split(source)
	err := p.read(folder+"_rels/"+name+".rels", &list)
	found := relations{map[string]string{}, map[string]string{}}
	for _, r := range list.All {
		target, kind := path.Join(folder, r.Target), path.Base(r.Type)
		if path.IsAbs(r.Target) {
			target = r.Target[1:]
		}
		found.byID[r.ID], found.byType[kind] = target, cmp.Or(found.byType[kind], target)
	}
	return found, err
}
