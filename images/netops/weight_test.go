package main

import (
	"path"
	"testing"
	"time"
)

func TestANodeYieldsUntilItHasCaughtUp(t *testing.T) {
	for file, want := range map[string]int64{"cpu.weight": 6, "cpu.shares": 60} {
		for busySeconds, yieldSeconds := range map[int]int{0: 5, 20: 25, 500: 60} {
			k := newFakeKernel(t)
			k.write("node/"+file, "4096\n")
			group := path.Join(k.root, "node")
			var keeper weightKeeper
			keeper.keep(group, 6, time.Hour, 0)
			if got := numberOr(group, file, 0); got != want {
				t.Fatalf("%s is %d, want %d", file, got, want)
			}
			if err := setWeight(group, yieldingWeight); err != nil {
				t.Fatal(err)
			}
			second := 0
			for weightOf(group) != 6 && second < 1000 {
				second++
				waiting := 0.1
				if second <= busySeconds {
					waiting = 0.8
				}
				keeper.keep(group, 6, time.Hour+time.Duration(second)*time.Second, waiting)
			}
			if second != yieldSeconds {
				t.Errorf("%s, busy for %d s: yielded for %d s, want %d s", file, busySeconds, second, yieldSeconds)
			}
		}
	}
}

func TestANewKeeperEndsALeftoverYield(t *testing.T) {
	k := newFakeKernel(t)
	k.write("node/cpu.weight", "1\n")
	group := path.Join(k.root, "node")
	new(weightKeeper).keep(group, 12, time.Hour, 1)
	if got := weightOf(group); got != 12 {
		t.Errorf("the weight is %d", got)
	}
}
