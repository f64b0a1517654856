//! What the checks need to know about the changes between two trees.

use imbl::OrdSet;
use imbl::ordset::DiffItem;

use crate::ids::SessionId;
use glassraft_world::promises::{Replicated, changed_keys, maps_stay_equal, sets_stay_equal};

use super::data_tree::DataTree;
use super::znode::{Path, Znode};

impl Replicated for DataTree {
    fn stay_equal(before: [&Self; 2], now: [&Self; 2]) -> bool {
        let is_equal = |path: &Path| match (
            before.map(|tree| tree.get(path)),
            now.map(|tree| tree.get(path)),
        ) {
            ([Some(a), Some(b)], [Some(c), Some(d)]) => Znode::stay_equal([a, b], [c, d]),
            (_, [one, other]) => one == other,
        };
        let changed = |server: usize| changed_keys(&before[server].nodes, &now[server].nodes);
        let paths: Vec<&Path> = changed(0).collect();
        (now[0].zxid, now[0].changes) == (now[1].zxid, now[1].changes)
            && maps_stay_equal(before, now, |tree| &tree.sessions)
            && sets_stay_equal(before, now, |tree| &tree.ephemerals)
            && changed(1).eq(paths.iter().copied())
            && paths.into_iter().all(is_equal)
    }
}

impl Replicated for Znode {
    fn stay_equal(before: [&Self; 2], now: [&Self; 2]) -> bool {
        let [one, other] = now.map(|node| Self {
            children: OrdSet::new(),
            ..node.clone()
        });
        one == other && sets_stay_equal(before, now, |node| &node.children)
    }
}

impl DataTree {
    /// An ephemeral node whose session is closed. It is sought among the changes since an earlier tree, if there is one.
    pub(crate) fn orphan(&self, earlier: Option<&Self>) -> Option<(SessionId, Path)> {
        let suspects: Vec<SessionId> = match earlier {
            Some(earlier) => {
                let owners = earlier
                    .ephemerals
                    .diff(&self.ephemerals)
                    .map(|(DiffItem::Add(node) | DiffItem::Remove(node))| node.0);
                owners
                    .chain(changed_keys(&earlier.sessions, &self.sessions).copied())
                    .collect()
            }
            None => self.ephemerals().map(|(session, _)| session).collect(),
        };
        let mut closed = suspects
            .into_iter()
            .filter(|session| self.session(*session).is_none());
        closed.find_map(|session| Some((session, self.ephemerals_of(session).into_iter().next()?)))
    }
}
