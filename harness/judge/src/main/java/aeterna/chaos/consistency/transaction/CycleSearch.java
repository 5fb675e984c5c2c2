package aeterna.chaos.consistency.transaction;

import aeterna.chaos.consistency.transaction.TransactionEdge.EdgeType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jgrapht.alg.connectivity.KosarajuStrongConnectivityInspector;
import org.jgrapht.alg.shortestpath.DijkstraShortestPath;
import org.jgrapht.graph.AbstractBaseGraph;
import org.jgrapht.graph.DefaultGraphSpecificsStrategy;
import org.jgrapht.graph.DefaultGraphType;

/** Finds dependency cycles. Strongly connected components decide in linear time whether there is one. */
final class CycleSearch {
    /** Limits only the search for a shorter cycle than the first, so it never changes a verdict. */
    private static final long SHORTENING_STEPS = 3_000_000;

    private CycleSearch() {}

    /** The edges that lie on any cycle. */
    static List<TransactionEdge> onCycles(List<TransactionEdge> edges) {
        return cyclic(arcs(edges)).stream().map(GraphArc::edge).toList();
    }

    /** A short cycle that has only edges of these types, if there is any. */
    static Optional<List<TransactionEdge>> any(List<TransactionEdge> edges, EdgeType... types) {
        var allowed = List.of(types);
        return shortest(arcs(
                edges.stream().filter(edge -> allowed.contains(edge.type())).toList()));
    }

    /**
     * A short cycle without two consecutive anti-dependencies. Snapshot isolation forbids exactly these. Each transaction gets a second
     * vertex, which anti-dependencies lead to and cannot leave.
     */
    static Optional<List<TransactionEdge>> nonadjacent(List<TransactionEdge> edges) {
        var arcs = new ArrayList<GraphArc>();
        for (var edge : edges) {
            if (edge.antiDependency()) {
                arcs.add(new GraphArc(2 * edge.from(), 2 * edge.to() + 1, edge));
            } else {
                arcs.add(new GraphArc(2 * edge.from(), 2 * edge.to(), edge));
                arcs.add(new GraphArc(2 * edge.from() + 1, 2 * edge.to(), edge));
            }
        }
        return shortest(arcs);
    }

    private static List<GraphArc> arcs(List<TransactionEdge> edges) {
        return edges.stream()
                .map(edge -> new GraphArc(edge.from(), edge.to(), edge))
                .toList();
    }

    private static List<GraphArc> cyclic(List<GraphArc> arcs) {
        var component = new HashMap<Integer, Integer>();
        // This inspector does not recurse, so a long chain cannot overflow the stack.
        for (var members : new KosarajuStrongConnectivityInspector<>(new ArcGraph(arcs)).stronglyConnectedSets()) {
            var representative = members.iterator().next();
            members.forEach(member -> component.put(member, representative));
        }
        return arcs.stream()
                .filter(arc -> component.get(arc.from()).equals(component.get(arc.to())))
                .toList();
    }

    private static Optional<List<TransactionEdge>> shortest(List<GraphArc> arcs) {
        var candidates = cyclic(arcs);
        var graph = new ArcGraph(candidates);
        List<TransactionEdge> best = null;
        for (var arc : candidates) {
            var radius = best == null ? Double.POSITIVE_INFINITY : best.size() - 2;
            var back = new DijkstraShortestPath<>(graph, radius).getPath(arc.to(), arc.from());
            if (back != null) {
                best = Stream.concat(Stream.of(arc), back.getEdgeList().stream())
                        .map(GraphArc::edge)
                        .toList();
            }
            if (best != null && (best.size() == 2 || graph.steps > SHORTENING_STEPS)) {
                break;
            }
        }
        return Optional.ofNullable(best);
    }

    private record GraphArc(int from, int to, TransactionEdge edge) {}

    /** A multigraph that counts the steps of path searches. It has no index by vertex pair, which would double its size. */
    private static final class ArcGraph extends AbstractBaseGraph<Integer, GraphArc> {
        private static final long serialVersionUID = 1;

        private long steps;

        ArcGraph(List<GraphArc> arcs) {
            super(null, null, DefaultGraphType.directedMultigraph(), new DefaultGraphSpecificsStrategy<>());
            for (var arc : arcs) {
                addVertex(arc.from());
                addVertex(arc.to());
                addEdge(arc.from(), arc.to(), arc);
            }
        }

        @Override
        public double getEdgeWeight(GraphArc arc) {
            steps++;
            return 1;
        }
    }
}
