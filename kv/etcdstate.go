package kv

// applyRequest returns the State after a request of etcd. A key whose new value is not in the entry
// becomes Unknown.
func (s *State) applyRequest(r field) *State {
	switch r.number {
	case fieldPut:
		return s.set(putOf(r.value))
	case fieldDelete:
		return s.without(rangeOf(r.value))
	case fieldTransaction:
		certain := bytesOf(r.value, comparison) == nil
		for f := range fieldsOf(r.value) {
			if f.number == ifTrue || f.number == ifFalse && !certain {
				for operation := range fieldsOf(f.value) {
					s = s.applyOperation(operationOf(operation), certain)
				}
			}
		}
	}
	return s
}

// applyOperation applies an operation of a transaction. If it is not certain that etcd executed the operation, the
// values of its keys become Unknown.
func (s *State) applyOperation(r field, certain bool) *State {
	if certain {
		return s.applyRequest(r)
	}
	for _, keys := range writtenKeys(nil, r) {
		if keys.To == "" {
			s = s.set(Put{Key: keys.From, Val: unknown})
			continue
		}
		for _, key := range s.in(keys) {
			s = s.set(Put{Key: key, Val: unknown})
		}
	}
	return s
}

// putOf decodes a put of etcd. The value is Unknown if the entry does not have it. It is also Unknown if the key has a
// lease. Such a key is deleted when its lease ends, but the entry about the end of the lease does not name the keys.
func putOf(m []byte) Put {
	p := Put{Key: string(bytesOf(m, 1)), Val: string(bytesOf(m, 2))}
	if integerOf(m, putLease)|integerOf(m, ignoreValue)|integerOf(m, ignoreLease) != 0 {
		p.Val = unknown
	}
	return p
}

// in returns the keys of the State that are in a range.
func (s *State) in(r Range) (keys []string) {
	mapOf(s.content()).Ascend(r.From, func(key, _ string) bool {
		if !r.Has(key) {
			return false
		}
		keys = append(keys, key)
		return true
	})
	return keys
}

// set returns the State after a put.
func (s *State) set(p Put) *State { return s.with(p, nil) }

// without returns the State without the keys in a range.
func (s *State) without(r Range) *State {
	keys := s.in(r)
	if len(keys) == 0 {
		return s
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	content := s.merged().clone()
	for _, key := range keys {
		mapOf(content).Delete(key)
	}
	return &State{base: content}
}
