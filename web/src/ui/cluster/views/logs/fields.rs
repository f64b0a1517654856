//! The fields on both sides of a log: what a node keeps beside its entries.

use std::rc::Rc;

use glassraft_base::Configuration;
use glassraft_run::NodeFrame;
use glassraft_world::PeerProgress;

use crate::model::members_label;
use crate::texts;

use super::super::data::KeyValues;
use super::super::text_width::text_em;
use super::heights::Heights;

/// The letters of a value in a catalog, as a part of those of the row.
const VALUE_EM: f64 = 0.95;

/// The text of a field that has no value.
const NOTHING: &str = "–";

#[derive(Clone, Debug)]
pub(super) enum Field {
    /// The buttons that choose between several leaders.
    Selector,
    /// Which of the two halves of a joint configuration a node belongs to.
    Membership(Rc<Configuration>),
    /// The configuration that a node uses.
    Configuration,
    CurrentTerm,
    VotedFor,
    /// What the selected leader believes of each node's log, by [`NodeId::index`](glassraft_base::NodeId::index).
    NextIndex(Rc<[Option<PeerProgress>]>),
    MatchIndex(Rc<[Option<PeerProgress>]>),
    CommitIndex,
    LastApplied,
    Catalog(Rc<[u8]>, KeyValues),
    /// Room for the number of further keys, in a header of one line.
    HiddenKeys,
}

impl Field {
    /// The name in the paper, or for tests and styles.
    pub(super) fn name(&self) -> &'static str {
        match self {
            Self::Selector => "selector",
            Self::Membership(_) => "membership",
            Self::Configuration => "configuration",
            Self::CurrentTerm => "currentTerm",
            Self::VotedFor => "votedFor",
            Self::NextIndex(_) => "nextIndex",
            Self::MatchIndex(_) => "matchIndex",
            Self::CommitIndex => "commitIndex",
            Self::LastApplied => "lastApplied",
            Self::Catalog(..) => "catalog",
            Self::HiddenKeys => "hiddenKeys",
        }
    }

    /// The upper and the lower line of the field's heading. The names of the paper are broken at their capitals.
    pub(super) fn heading(&self, heights: &Heights) -> (&'static str, &'static str) {
        match self {
            Self::Selector | Self::Catalog(..) | Self::HiddenKeys => ("", ""),
            Self::Membership(_) | Self::Configuration => ("", texts::logs_view::configuration()),
            Self::CurrentTerm if !heights.has_tall_header => ("", "term"),
            Self::VotedFor if !heights.has_tall_header => ("", "vote"),
            Self::NextIndex(_) if !heights.has_tall_header => ("", "next"),
            Self::MatchIndex(_) if !heights.has_tall_header => ("", "match"),
            Self::CommitIndex if !heights.has_tall_header => ("", "commit"),
            Self::LastApplied if !heights.has_tall_header => ("", "applied"),
            _ => {
                let name = self.name();
                name.split_at(name.find(char::is_uppercase).unwrap_or(0))
            }
        }
    }

    /// What the field says of a node.
    pub(super) fn text(&self, node: &NodeFrame) -> String {
        match self {
            Self::Selector | Self::HiddenKeys => String::new(),
            Self::Membership(configuration) => membership(configuration, node).to_owned(),
            Self::Configuration => members_label(&node.configuration),
            Self::CurrentTerm => node.term.to_string(),
            Self::VotedFor => node
                .vote
                .map_or(NOTHING.to_owned(), |vote| vote.to_string()),
            Self::NextIndex(peers) => peers[node.node.index()]
                .map_or(NOTHING.to_owned(), |peer| peer.next_index().to_string()),
            Self::MatchIndex(peers) => peers[node.node.index()]
                .map_or(NOTHING.to_owned(), |peer| peer.match_index().to_string()),
            Self::CommitIndex => node.commit.to_string(),
            Self::LastApplied if node.role().is_none() => NOTHING.to_owned(),
            Self::LastApplied => node.applied_index().to_string(),
            Self::Catalog(_, of_key) => of_key.values[node.node.index()].text.clone(),
        }
    }

    pub(super) fn font(&self, heights: &Heights) -> f64 {
        let wanted = match self {
            Self::CurrentTerm => heights.font * 0.95,
            Self::Membership(_) | Self::Configuration => heights.small.min(heights.font),
            // Small letters cannot afford to shrink.
            _ => (heights.font * VALUE_EM).max(heights.font.min(12.0)),
        };
        wanted.max(heights.least)
    }

    pub(super) fn width(&self, heights: &Heights, nodes: &[Rc<NodeFrame>]) -> f64 {
        let Heights { small, font, .. } = *heights;
        let texts = nodes.iter().map(|node| text_em(&self.text(node)));
        let widest = texts.fold(0.0, f64::max) * self.font(heights);
        let (upper, lower) = self.heading(heights);
        let heading = text_em(upper).max(text_em(lower)) * small;
        match self {
            Self::Selector => font * 1.5,
            Self::HiddenKeys => small * 2.2,
            // The field has room for a usual value from the start, so that the log does not move with each write.
            Self::Catalog(..) => {
                (widest * 1.13 + font).max(small * if heights.is_narrow() { 5.4 } else { 7.0 })
            }
            _ => widest.max(heading) + small * 0.6,
        }
    }
}

fn membership(configuration: &Configuration, node: &NodeFrame) -> &'static str {
    let is_old = configuration.outgoing.contains(&node.node);
    match (is_old, configuration.voters.contains(&node.node)) {
        (true, true) => texts::logs_view::in_both(),
        (true, false) => texts::logs_view::in_old(),
        (false, true) => texts::logs_view::in_new(),
        (false, false) => NOTHING,
    }
}
