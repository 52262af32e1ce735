package entrytable

import "slices"

// gapWidth is the width of the sign for indexes that are left out.
const gapWidth = 2

// columns has the indexes that are drawn, in ascending order.
type columns struct {
	indexes []uint64
	// each is the width of a column.
	each int
}

// chooseColumns returns the columns that fit in a width: first the borders in their order, then the newest indexes.
func chooseColumns(borders []uint64, each, width int) columns {
	c := columns{each: each}
	for _, index := range borders {
		if index > 0 {
			c.add(index, width)
		}
	}
	for index := slices.Max(borders); index > 0; index-- {
		if !c.add(index, width) {
			break
		}
	}
	return c
}

// add adds an index if it fits in a width. It reports whether the columns have the index now.
func (c *columns) add(index uint64, width int) bool {
	at, has := slices.BinarySearch(c.indexes, index)
	if has {
		return true
	}
	c.indexes = slices.Insert(c.indexes, at, index)
	if c.width() > width {
		c.indexes = slices.Delete(c.indexes, at, at+1)
		return false
	}
	return true
}

// followsGap reports whether indexes are left out between column i and the one before it.
func (c *columns) followsGap(i int) bool { return i > 0 && c.indexes[i] > c.indexes[i-1]+1 }

func (c *columns) width() int {
	width := len(c.indexes) * c.each
	for i := range c.indexes {
		if c.followsGap(i) {
			width += gapWidth
		}
	}
	return width
}
