package proof

import (
	"math"
	"slices"
)

// atLeast stands for each number from its value on, such as the terms of future leaders.
type atLeast int

// bounds returns the lowest and the highest number for which a value stands.
func bounds(value any) (low, high int, isNumber bool) {
	switch value := value.(type) {
	case int:
		return value, value, true
	case atLeast:
		return int(value), math.MaxInt, true
	}
	return 0, 0, false
}

// comparisons has the operators that a proof reads. Each returns its possible results, nil for operands of other types.
var comparisons = map[string]func(a, b any) values{
	"==": equal,
	"!=": func(a, b any) values { return not(equal(a, b)) },
	"<":  less,
	">":  func(a, b any) values { return less(b, a) },
	"<=": func(a, b any) values { return not(less(b, a)) },
	">=": func(a, b any) values { return not(less(a, b)) },
	"in": isIn,
}

func equal(a, b any) values {
	switch a := a.(type) {
	case string:
		if b, isString := b.(string); isString {
			return values{a == b}
		}
	case []int:
		if b, isList := b.([]int); isList {
			return values{slices.Equal(a, b)}
		}
	}
	return both(not(less(a, b)), not(less(b, a)))
}

func less(a, b any) values {
	lowA, highA, aIsNumber := bounds(a)
	lowB, highB, bIsNumber := bounds(b)
	if !aIsNumber || !bIsNumber {
		return nil
	}
	return truth(lowA < highB, highA >= lowB)
}

func isIn(a, b any) values {
	low, high, isNumber := bounds(a)
	items, isList := b.([]int)
	if !isNumber || !isList {
		return nil
	}
	canHold := slices.ContainsFunc(items, func(item int) bool { return low <= item && item <= high })
	return truth(canHold, !canHold || low < high)
}
