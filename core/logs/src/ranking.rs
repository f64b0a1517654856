//! The logs of a table in the order of how up-to-date they are (§5.4.1).

use std::collections::BTreeMap;

use glassraft_base::{NodeId, Wording, wording};

use crate::membership::joined;
use crate::rank::rank;
use crate::table::Table;

impl Table {
    /// The nodes by the term and the index of their last entries, highest first.
    fn ranks(&self) -> Vec<((u64, usize), Vec<NodeId>)> {
        let mut ranks: BTreeMap<_, Vec<NodeId>> = BTreeMap::new();
        for (node, shown) in self.nodes().zip(self.whole_logs()) {
            if let Some(log) = shown {
                ranks.entry(rank(&log)).or_default().push(node);
            }
        }
        ranks.into_iter().rev().collect()
    }

    /// The nodes whose logs are known, the most up-to-date first. Those in one list are equally up-to-date.
    #[must_use]
    pub fn ranking(&self) -> Vec<Vec<NodeId>> {
        self.ranks().into_iter().map(|(_, nodes)| nodes).collect()
    }

    /// The ranking as in `n1 > n2 = n3`.
    #[must_use]
    pub fn ranking_line(&self) -> String {
        Vec::from_iter(self.ranking().iter().map(|nodes| joined(nodes, " = "))).join(" > ")
    }

    /// A sentence for each tie in the ranking, and for each step down.
    #[must_use]
    pub fn ranking_reasons(&self) -> Vec<Wording> {
        let ranks = self.ranks();
        let mut reasons = Vec::new();
        for (at, &((term, index), ref nodes)) in ranks.iter().enumerate() {
            if nodes.len() > 1 {
                reasons.push(wording!(
                    "{nodes} are equally up-to-date.",
                    nodes = &nodes[..]
                ));
            }
            let Some(&((earlier, _), ref others)) = ranks.get(at + 1) else {
                break;
            };
            let node = nodes[0];
            let other = others[0];
            reasons.push(if earlier == 0 {
                wording!("{node} is ahead of {other}, whose log is empty.", node = node, other = other)
            } else if earlier < term {
                wording!("{node} is ahead of {other}, because its last entry has a later term ({term} > {earlier}).", node = node, other = other, term = term, earlier = earlier)
            } else {
                wording!("{node} is ahead of {other}, because both logs end in term {term}, and only that of {node} reaches index {index}.", node = node, other = other, term = term, index = index)
            });
        }
        reasons
    }
}
