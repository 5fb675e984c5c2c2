package main

import (
	"net/http/httptest"
	"slices"
	"testing"
	"time"
)

func TestAWriteIsLostOnlyIfThePrimaryFailsWhileItIsCutOff(t *testing.T) {
	for _, test := range []struct {
		name                     string
		fallback, cut, healFirst bool
		acknowledged, kept       bool
	}{
		{"the primary fails", true, false, false, true, true},
		{"it is cut off, and fails later", true, true, true, true, true},
		{"it fails while it is cut off", true, true, false, true, false},
		{"the same without the fallback", false, true, false, false, false},
	} {
		t.Run(test.name, func(t *testing.T) {
			now := time.Unix(1000, 0)
			var members []*member
			var urls []string
			for range groupSize {
				m := newMember(func() time.Time { return now }, test.fallback)
				server := httptest.NewServer(m.handler())
				defer server.Close()
				members, urls = append(members, m), append(urls, server.URL)
			}
			primary := members[0]
			if !primary.takeOver(1, urls[1:]) {
				t.Fatal("no first primary")
			}
			primary.push(urls[1], 0)
			primary.push(urls[2], 0)

			now = now.Add(2 * silence)
			term, length := primary.add("order")
			if !test.cut {
				primary.push(urls[2], 0)
			}
			primary.renewed = now
			acknowledged := primary.committed(term, length)
			if test.healFirst {
				primary.push(urls[2], 0)
			}
			if members[1].takeOver(2, nil) || !members[1].takeOver(2, urls[2:]) {
				t.Fatal("a follower must take over with a majority, and not without one")
			}

			kept := slices.Contains(members[1].log.Entries, "order")
			if acknowledged != test.acknowledged || kept != test.kept {
				t.Fatalf("acknowledged: %v, kept: %v", acknowledged, kept)
			}
		})
	}
}
