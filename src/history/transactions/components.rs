//! Strongly connected components, by Tarjan's algorithm without recursion. Every cycle lies within one component.

/// Calls `found` with the members of each component that can be reached from `roots`.
///
/// `edges` gives the edges that leave a node, and `follow` the node that an edge leads to, if the edge counts.
pub(super) fn for_each<'a, Edge: 'a>(
    nodes: usize,
    roots: impl Iterator<Item = usize>,
    edges: impl Fn(usize) -> &'a [Edge],
    follow: impl Fn(usize, &Edge) -> Option<usize>,
    mut found: impl FnMut(&[usize]),
) {
    // A node's rank is its place on `open`, counted from 1.
    let mut ranks = vec![UNVISITED; nodes];
    let mut open = Vec::new();
    let mut path: Vec<Visit<Edge>> = Vec::new();
    for root in roots {
        let mut entering = (ranks[root] == UNVISITED).then_some(root);
        loop {
            if let Some(node) = entering.take() {
                open.push(node);
                ranks[node] = open.len();
                path.push(Visit { node, edges: edges(node).iter(), lowest: open.len() });
            }
            let Some(visit) = path.last_mut() else { break };
            if let Some(edge) = visit.edges.next() {
                match follow(visit.node, edge) {
                    Some(next) if ranks[next] == UNVISITED => entering = Some(next),
                    Some(next) => visit.lowest = visit.lowest.min(ranks[next]),
                    None => {}
                }
                continue;
            }
            let (rank, lowest) = (ranks[visit.node], visit.lowest);
            path.pop();
            if lowest == rank {
                found(&open[rank - 1..]);
                open.drain(rank - 1..).for_each(|member| ranks[member] = CLOSED);
            } else if let Some(parent) = path.last_mut() {
                parent.lowest = parent.lowest.min(lowest);
            }
        }
    }
}

struct Visit<'a, Edge> {
    node: usize,
    edges: std::slice::Iter<'a, Edge>,
    /// The lowest rank that the node is known to reach.
    lowest: usize,
}

const UNVISITED: usize = 0;
const CLOSED: usize = usize::MAX;
