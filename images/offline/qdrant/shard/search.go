package shard

import (
	"cmp"
	"fmt"
	"math"
	"slices"
)

// Scored is a point and how near it is.
type Scored struct {
	Record
	Score float64 `json:"score"`
}

// Distances are the measures that are understood.
var Distances = []string{"Cosine", "Dot", "Euclid"}

// Nearest finds the points nearest to a vector by looking at every one of them. It holds on to no more than it returns: clients
// search all the time, and a night of experiments leaves many points.
func (s *Store) Nearest(vector []float32, distance string, filter *Filter, limit int) ([]Scored, error) {
	type candidate struct {
		record *Record
		score  float64
	}
	order := func(a, b candidate) int {
		return nearerFirst(distance, a.score, b.score, a.record, b.record)
	}
	score := scorer(distance, vector)
	var best []candidate
	s.mutex.RLock()
	defer s.mutex.RUnlock()
	for _, point := range s.live.points {
		if len(point.vector) != len(vector) {
			return nil, fmt.Errorf("vector dimension error: expected dim: %d, got %d", len(point.vector), len(vector))
		}
		found := candidate{point.record, score(point)}
		// The filter costs more than the score, so it comes last.
		if len(best) == limit && order(found, best[limit-1]) > 0 || !filter.Holds(&point.record.Point) {
			continue
		}
		place, _ := slices.BinarySearchFunc(best, found, order)
		if len(best) == limit {
			best = best[:limit-1]
		}
		best = slices.Insert(best, place, found)
	}
	found := make([]Scored, len(best))
	for i, each := range best {
		found[i] = Scored{Record: *each.record, Score: each.score}
	}
	return found, nil
}

func nearerFirst(distance string, scoreA, scoreB float64, a, b *Record) int {
	byScore := cmp.Compare(scoreB, scoreA)
	if distance == "Euclid" {
		byScore = -byScore
	}
	if byScore != 0 {
		return byScore
	}
	return a.Point.ID.Compare(b.Point.ID)
}

// Best keeps the nearest.
func Best(found []Scored, distance string, limit int) []Scored {
	slices.SortFunc(found, func(a, b Scored) int {
		return nearerFirst(distance, a.Score, b.Score, &a.Record, &b.Record)
	})
	return found[:min(limit, len(found))]
}

func scorer(distance string, vector []float32) func(livePoint) float64 {
	switch distance {
	case "Euclid":
		return func(point livePoint) float64 {
			var square float64
			for i, x := range vector {
				difference := float64(x) - float64(point.vector[i])
				square += difference * difference
			}
			return math.Sqrt(square)
		}
	case "Cosine":
		length := math.Sqrt(dot(vector, vector))
		return func(point livePoint) float64 {
			if length == 0 || point.length == 0 {
				return 0
			}
			return dot(vector, point.vector) / (length * point.length)
		}
	default:
		return func(point livePoint) float64 { return dot(vector, point.vector) }
	}
}

func dot(a, b []float32) float64 {
	var sum float64
	for i, x := range a {
		sum += float64(x) * float64(b[i])
	}
	return sum
}
