package disk

import "raftviz/cluster/view"

// This file keeps the names of release d5b0543 working.

// Deprecated: Use the length of a record's data.
const MaxData = maxData

// Deprecated: Use [Directory.Take] and [Taken.List].
func (d *Directory) List(id view.NodeID) (*Listing, error) { return d.files(id).List() }

// Deprecated: Use [Files.Take] and [Taken.List].
func (f *Files) List() (*Listing, error) {
	t, err := f.Take()
	if err != nil {
		return nil, err
	}
	return t.List()
}
