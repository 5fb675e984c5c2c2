package shard

import "math"

// livePoints lists the points that are not deleted. A search reads all of them, which is much faster from a slice than from a map.
type livePoints struct {
	points []livePoint
	places map[ID]int
}

// livePoint has all that a score needs, so a search opens only the records of the nearest points.
type livePoint struct {
	vector []float32
	length float64
	record *Record
}

// put adds or replaces the record's point, or removes it if the record is a deletion.
func (l *livePoints) put(record *Record) {
	l.remove(record.Point.ID)
	if record.Deleted {
		return
	}
	if l.places == nil {
		l.places = map[ID]int{}
	}
	vector := record.Point.Vector
	l.places[record.Point.ID] = len(l.points)
	l.points = append(l.points, livePoint{vector, math.Sqrt(dot(vector, vector)), record})
}

func (l *livePoints) remove(id ID) {
	place, there := l.places[id]
	if !there {
		return
	}
	last := len(l.points) - 1
	l.places[l.points[last].record.Point.ID] = place
	l.points[place], l.points[last] = l.points[last], livePoint{}
	l.points = l.points[:last]
	delete(l.places, id)
}
