package condition

import (
	"math"
	"testing"

	"raftviz/cluster/view"
)

func TestDistanceFallsOnTheWayToTheCondition(t *testing.T) {
	for _, text := range []string{
		"tick == 3",
		"!(tick < 3)",
		"tick > 1 && tick > 2",
		"not (tick < 2 or tick < 3)",
		"leader == 1 || tick >= 3",
		"all(1..3, # <= tick)",
		"none(1..3, # > tick)",
		"all(1..3, let t = #; any(1..tick, # == t))",
		"count(1..9, # <= tick) == 3",
		"1..tick == [1, 2, 3]",
		"tick == 3 || entry(1, 5).term == 2",
		`tick == 3 && none(messages, .type == "MsgApp" && .reject) && node(1).kv["a b"] not in ["c"]`,
	} {
		c, err := Compile(text)
		if err != nil {
			t.Fatal(err)
		}
		before := math.MaxInt
		for tick := 1; tick <= 3; tick++ {
			distance := c.Distance(&view.View{Tick: tick})
			if distance >= before || (distance == 0) != (tick == 3) {
				t.Errorf("%s: the distance goes from %d to %d at tick %d", text, before, distance, tick)
			}
			before = distance
		}
	}
}
