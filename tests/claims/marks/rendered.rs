//! The view as HTML, with what it should show.

use std::cell::RefCell;
use std::collections::HashSet;

use glassraft_base::NodeId;
use glassraft_run::{Frame, NodeFrame, Run};
use glassraft_world::{EventId, EventKind, MessageKind, Packet};
use scraper::{ElementRef, Html, Selector};

use crate::session::View;

/// The view, and which of its texts were checked.
pub(super) struct Rendered<'a> {
    html: &'a Html,
    pub(super) view: &'a View,
    pub(super) frame: &'a Frame,
    pub(super) run: &'a Run,
    /// The elements whose texts were checked.
    read: RefCell<HashSet<ego_tree::NodeId>>,
}

impl<'a> Rendered<'a> {
    pub(super) fn new(html: &'a Html, view: &'a View, run: &'a Run) -> Self {
        Self {
            html,
            view,
            frame: &view.frame,
            run,
            read: RefCell::default(),
        }
    }

    /// The elements that match a CSS selector. Their texts do not count as checked.
    pub(super) fn peek(&self, selector: &str) -> Vec<ElementRef<'a>> {
        let selector = Selector::parse(selector).expect("the selector is valid");
        self.html.select(&selector).collect()
    }

    /// The elements that match a CSS selector. The caller checks all of their texts.
    pub(super) fn read(&self, selector: &str) -> Vec<ElementRef<'a>> {
        let found = self.peek(selector);
        for element in &found {
            let inner = element.descendants().map(|inner| inner.id());
            self.read.borrow_mut().extend(inner);
        }
        found
    }

    /// A text that no check has read.
    pub(super) fn unread(&self) -> Option<String> {
        let read = self.read.borrow();
        let mut nodes = self.html.tree.nodes();
        nodes.find_map(|node| {
            let text = node.value().as_text()?;
            let is_read = read.contains(&node.id()) || text.trim().is_empty();
            (!is_read).then(|| text.to_string())
        })
    }
}

/// The messages that have reached a node since a time, apart from rejections, the latest first.
pub(super) fn delivered<'a>(
    rendered: &Rendered<'a>,
    to: NodeId,
    since: u64,
) -> impl Iterator<Item = &'a Packet> {
    let trace = rendered.run.trace();
    let past = (0..rendered.frame.events)
        .rev()
        .filter_map(move |id| trace.get(EventId(id)));
    past.take_while(move |event| event.at >= since)
        .filter_map(move |event| match &event.kind {
            EventKind::Delivered { packet, .. } if packet.to == to && !packet.reject => {
                Some(packet)
            }
            _ => None,
        })
}

/// Whether a leader knows that a node has an entry. Its matchIndex is reported only at the end of the step that raises it.
pub(super) fn is_acknowledged(
    rendered: &Rendered<'_>,
    leader: &NodeFrame,
    node: NodeId,
    index: u64,
) -> bool {
    let frame = rendered.frame;
    let acknowledges = |packet: &Packet| {
        (packet.kind, packet.from, u64::from(packet.term))
            == (MessageKind::AppendResponse, node, leader.term)
            && u64::from(packet.index) >= index
    };
    // A leader forgets the progress of a node that it removes.
    let progress = frame.progress(leader.node, node);
    let since = if progress.is_some() { frame.at } else { 0 };
    progress.is_some_and(|known| known.match_index() >= index)
        || node == leader.node && leader.synced >= index
        || delivered(rendered, leader.node, since).any(acknowledges)
}
