//! Tells whether the logs or the catalogs have changed since they were laid out.

use std::rc::Rc;

use glassraft_base::Contents;
use glassraft_run::{Frame, LinkOverrides, NodeFrame, NodeState};
use glassraft_world::raft_log::LogEntry;

use crate::session::View;

/// What the drawn logs and catalogs depend on. A fingerprint is cheap enough to compare in every animation frame.
#[derive(Clone, Debug, PartialEq)]
pub(in crate::ui::cluster::views) struct Fingerprint {
    run: u64,
    links: Rc<LinkOverrides>,
    is_busy: bool,
    typed_key: Option<String>,
    nodes: Vec<NodeFingerprint>,
}

#[derive(Clone, Debug, PartialEq)]
struct NodeFingerprint {
    state: NodeState,
    term: u64,
    /// Logs that end with the same entry are the same.
    last: (u64, u64),
    first: u64,
    synced: u64,
    commit: u64,
    applied: u64,
    revision: i64,
    contents: Option<Contents>,
}

impl Fingerprint {
    /// The frame whose content is drawn. What simulated clients write changes too fast to be read.
    pub(in crate::ui::cluster::views) fn frame(view: &View) -> &Frame {
        match view.frame.workload.clients {
            0 => &view.frame,
            _ => &view.throttled.frame,
        }
    }

    /// The key that the user is about to write.
    pub(in crate::ui::cluster::views) fn typed_key(view: &View) -> Option<&str> {
        view.draft()
            .key
            .as_deref()
            .filter(|key| view.asks_for_request() && !key.is_empty())
    }

    pub(in crate::ui::cluster::views) fn of(view: &View) -> Self {
        let frame = Self::frame(view);
        let node = |node: &Rc<NodeFrame>| {
            let last = node.last_index();
            NodeFingerprint {
                state: node.state,
                term: node.term,
                last: (last, node.entry(last).map_or(0, LogEntry::term)),
                first: node.first_index,
                synced: node.synced,
                commit: node.commit,
                applied: node.applied,
                revision: node.revision,
                contents: node.contents.clone(),
            }
        };
        Self {
            run: view.runs,
            links: Rc::clone(&frame.links),
            is_busy: frame.workload.clients > 0,
            typed_key: Self::typed_key(view).map(str::to_owned),
            nodes: frame.nodes.iter().map(node).collect(),
        }
    }
}
