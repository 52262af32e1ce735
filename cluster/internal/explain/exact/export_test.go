package exact

// Values returns the struct that has the fields of raft.Ready.
func (r *Ready) Values() any { return r.values }

// AllRows returns the rows without any folding.
func (r *Ready) AllRows() Rows { return (&builder{Ready: r, page: 1 << 30}).build() }
