//! The strongly connected components of a graph, by Kosaraju's algorithm. It uses no recursion, because a path can pass
//! through every transaction of a run.

/// For each vertex up to the greatest that an edge names, a number that it shares with exactly those that lie on a cycle with it.
pub(super) fn components(edges: &[(usize, usize)]) -> Vec<usize> {
    let greatest = edges.iter().map(|(from, to)| *from.max(to)).max();
    let count = greatest.map_or(0, |vertex| vertex + 1);
    let mut onward = vec![Vec::new(); count];
    let mut backward = vec![Vec::new(); count];
    for &(from, to) in edges {
        onward[from].push(to);
        backward[to].push(from);
    }
    let mut finished = Vec::new();
    let mut is_seen = vec![false; count];
    for start in 0..count {
        search(start, &mut onward, &mut is_seen, &mut |vertex| {
            finished.push(vertex);
        });
    }
    let mut numbers = vec![0; count];
    is_seen.fill(false);
    for start in finished.into_iter().rev() {
        search(start, &mut backward, &mut is_seen, &mut |vertex| {
            numbers[vertex] = start;
        });
    }
    numbers
}

/// Visits the unseen vertices depth first, and uses up their edges. A vertex finishes after all that it has led to.
fn search(
    start: usize,
    edges: &mut [Vec<usize>],
    is_seen: &mut [bool],
    finish: &mut dyn FnMut(usize),
) {
    let mut is_new = |vertex: usize| !std::mem::replace(&mut is_seen[vertex], true);
    let mut path = Vec::from_iter(is_new(start).then_some(start));
    while let Some(&last) = path.last() {
        if let Some(next) = edges[last].pop() {
            path.extend(is_new(next).then_some(next));
        } else {
            finish(last);
            path.pop();
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn vertices_share_a_component_exactly_if_they_reach_each_other() {
        // Every graph of four vertices in which only the last has an edge to itself.
        let pairs = (0..16).map(|pair| (pair / 4, pair % 4));
        let possible = Vec::from_iter(pairs.filter(|(from, to)| from != to));
        for graph in 0..1_u32 << possible.len() {
            let chosen = (0..)
                .zip(&possible)
                .filter(|(bit, _)| graph >> bit & 1 == 1);
            let edges = Vec::from_iter(chosen.map(|(_, edge)| *edge).chain([(3, 3)]));
            let mut reaches = [1_u8, 2, 4, 8];
            for (from, to) in edges.repeat(3) {
                reaches[from] |= reaches[to];
            }
            let numbers = components(&edges);
            for &(one, other) in &possible {
                let is_mutual = reaches[one] == reaches[other];
                assert_eq!(numbers[one] == numbers[other], is_mutual, "{edges:?}");
            }
        }
    }
}
