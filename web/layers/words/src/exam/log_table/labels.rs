//! Lets the answers about a table call the nodes by the labels of their rows.

use glassraft_logs::Names;

use crate::model::TableDraft;
use crate::texts::{Phrase, Piece};

use super::answers::Card;
use super::story::StoryPanels;

/// The names of the nodes. The pictures beside the answers show n1, n2 and so on, so a label comes with its node's number unless it already
/// ends with it.
fn names(draft: &TableDraft) -> Names {
    Names::of(&draft.labels).with_numbers()
}

pub fn labelled(draft: &TableDraft, phrase: &Phrase) -> Phrase {
    let names = names(draft);
    let pieces = phrase.0.iter().map(|piece| match piece {
        Piece::Node(node) if names.name(*node) != node.to_string() => {
            Piece::Strong(names.name(*node))
        }
        Piece::Text(text) => Piece::Text(names.apply(text)),
        other => other.clone(),
    });
    Phrase(pieces.collect())
}

impl Card {
    pub fn labelled(mut self, draft: &TableDraft) -> Self {
        for phrase in self
            .notes
            .iter_mut()
            .chain([&mut self.question, &mut self.answer])
        {
            *phrase = labelled(draft, phrase);
        }
        for (label, _) in &mut self.examples {
            *label = names(draft).apply(label);
        }
        self
    }
}

impl StoryPanels {
    pub fn labelled(mut self, draft: &TableDraft) -> Self {
        for phrase in self
            .panels
            .iter_mut()
            .map(|panel| &mut panel.caption)
            .chain([&mut self.title])
        {
            *phrase = labelled(draft, phrase);
        }
        self
    }
}
